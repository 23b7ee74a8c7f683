namespace Paxos.Bench.Overload;

/// <summary>The sizes of the parts that run under memory limits.</summary>
internal sealed record OverloadOptions
{
    public const int AcceptorMebibytes = 256;

    /// <summary>The limit of the other roles while a learner is away.</summary>
    public const int OtherRolesMebibytes = 1024;

    /// <summary>What is written while a learner is away.</summary>
    public int AbsentMegabytes { get; init; } = 2_000;

    /// <summary>What one list returns.</summary>
    public int ListMegabytes { get; init; } = 200;

    /// <summary>The values of the store that is larger than memory.</summary>
    public int StoreMebibytes { get; init; } = 4_096;

    public int FloodWriters { get; init; } = 3_000;

    /// <summary>The limit of each process beside lists and the flood; null for <see cref="LimitMebibytes"/>'s own.</summary>
    public int? GivenLimitMebibytes { get; init; }

    /// <summary>By default etcd survives eight lists of 200 MB, so that there is a latency to compare with.</summary>
    public int LimitMebibytes => GivenLimitMebibytes ?? 7_168 + (2 * ListMegabytes);

    public int QuotaMebibytes => Math.Max(2_048, 2 * ListMegabytes);
}
