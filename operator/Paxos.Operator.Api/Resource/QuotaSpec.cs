using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Resource;

public sealed record QuotaSpec
{
    [Field("The keys that begin with this.", Pattern = "^.+$", PatternText = "a text of one line, not empty", LengthMax = 256)]
    [Required]
    public string Prefix { get; init; } = "";

    [Field("What they may take. Each key counts with its value and 240 bytes.", Unit = "bytes")]
    [Required]
    public Quantity? Size { get; init; }
}

public sealed record PageSpec
{
    [Field("Whether the page shows keys and values to everybody who can open it, while there are no users. Nodes from 0.5.0 on.")]
    [NodeSetting("page-show-keys", Since = "0.5.0")]
    public bool? ShowKeys { get; init; }
}
