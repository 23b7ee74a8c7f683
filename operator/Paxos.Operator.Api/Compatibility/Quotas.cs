using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Quotas;

public sealed partial record QuotaChange
{
    [Obsolete("Use the parameter names 'current' and 'desired'.")]
    public static IReadOnlyList<QuotaChange> Between(
        IReadOnlyList<PresentQuota> present, IReadOnlyList<QuotaSpec> wanted, bool unused = false) => Between(present, wanted);
}
