using Paxos.Operator.Api.Quotas;

namespace Paxos.Operator.Planning.Observing;

/// <summary>The prefix quotas, as reported by a client node.</summary>
/// <param name="Quotas">The quotas that the store has now; null if the node does not respond.</param>
public sealed record QuotaReport(string Pod, IReadOnlyList<PresentQuota>? Quotas, string? Failure = null);
