using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>An entry of <c>spec.quotas</c>: a size limit for the keys under a prefix.</summary>
public sealed record QuotaSpec
{
    [Field("The key prefix that the quota applies to.", Pattern = "^.+$", PatternText = "a non-empty single-line string", LengthMax = 256)]
    [Required]
    public string Prefix { get; init; } = "";

    [Field(
        "The maximum total size of the keys under the prefix. Each key counts with its value and 240 bytes of overhead.", Unit = "bytes")]
    [Required]
    public Quantity? Size { get; init; }
}

/// <summary>The settings of the nodes' web UI.</summary>
public sealed record PageSpec
{
    [Field("Whether the web UI shows keys and values to anyone who can open it while authentication is off.")]
    [NodeSetting("page-show-keys")]
    public bool? ShowKeys { get; init; }

    [Field("Serves the web UI also over plain HTTP and without a login. It then shows no key. Requires version 0.9.0 or later.")]
    [NodeSetting("public-pages", Since = "0.9.0")]
    public bool? Public { get; init; }
}
