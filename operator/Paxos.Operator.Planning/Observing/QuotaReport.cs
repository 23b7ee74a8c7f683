using Paxos.Operator.Api.Quotas;

namespace Paxos.Operator.Planning.Observing;

/// <summary>What a client node says about the quotas of prefixes.</summary>
/// <param name="Quotas">Null if it does not respond.</param>
public sealed record QuotaReport(string Pod, IReadOnlyList<PresentQuota>? Quotas, string? Failure = null);
