using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Access;

public abstract partial record AccessChange
{
    [Obsolete("Use the parameter names 'current' and 'desired'.")]
    public static IReadOnlyList<AccessChange> Between(AccessState present, AuthSpec wanted, bool unused = false) =>
        Between(present, wanted);
}
