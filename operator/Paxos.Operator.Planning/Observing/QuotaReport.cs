using Paxos.Deployment.Quotas;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The store's limits on key prefixes, as read from the node in <c>Pod</c>. <c>QuotaRule</c> compares them with <c>spec.quotas</c>, or
/// reports <c>Failure</c> if the read failed.
/// </summary>
/// <param name="Quotas">The quotas that the store has now; null if the node does not respond.</param>
public sealed record QuotaReport(string Pod, IReadOnlyList<PresentQuota>? Quotas, string? Failure = null);
