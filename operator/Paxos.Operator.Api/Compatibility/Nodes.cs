using System.Runtime.CompilerServices;
using Paxos.Operator.Api.Resource;

namespace Paxos.Operator.Api.Nodes;

public static partial class NodeNames
{
    [Obsolete("Use PodRoleOf.")]
    public static string HolderOf(ClusterSpec spec, string role) => PodRoleOf(spec, role);
}

public static partial class NodeMemory
{
    [Obsolete("Use the overload with a spec.")]
    [OverloadResolutionPriority(-1)]
    public static long StoreMebibytesWithin(long limitBytes) => StoreMebibytesWithin(limitBytes, spec: null);

    [Obsolete("Use the overload with a spec.")]
    [OverloadResolutionPriority(-1)]
    public static long LimitMebibytesFor(long storeMebibytes) => LimitMebibytesFor(storeMebibytes, spec: null);

    [Obsolete("Use the overload with a spec.")]
    [OverloadResolutionPriority(-1)]
    public static string? FindShortfall(long limitBytes, long quotaMebibytes) => FindShortfall(limitBytes, quotaMebibytes, spec: null);
}

public static partial class NodeVersion
{
    [Obsolete("Use the parameter name 'actual'.")]
    public static bool IsAtLeast(string present, string version, bool unused = false) => IsAtLeast(present, version);
}

public static partial class NodeArchive
{
    [Obsolete("Use the overload with NodeSecret.")]
    [OverloadResolutionPriority(-1)]
    public static IEnumerable<KeyValuePair<string, string>> Variables(ClusterSpec spec, Func<ArchiveSecret, string> pathOf) =>
        Variables(spec, (NodeSecret secret) => pathOf(secret));
}

public sealed partial record NodeSecret
{
    [Obsolete("Use Entry.")]
    public bool HasKeys => Entry == NodeArchive.KeysEntry;
}

[Obsolete("Use NodeSecret.")]
public sealed record ArchiveSecret(string Setting, string Name, bool HasKeys)
{
    public static implicit operator ArchiveSecret(NodeSecret secret) => new(secret.Setting, secret.Name, secret.HasKeys);
}
