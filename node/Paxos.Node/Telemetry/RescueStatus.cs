namespace Paxos.Node.Telemetry;

/// <summary>An export to a learner's own disk. It is still running while it has neither a revision nor a failure.</summary>
internal sealed record RescueStatus(string Request, long? Revision = null, string? Failure = null);
