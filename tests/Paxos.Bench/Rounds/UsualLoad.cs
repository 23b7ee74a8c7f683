namespace Paxos.Bench.Rounds;

/// <summary>A load that applications have.</summary>
/// <param name="Name">On the command line.</param>
/// <param name="Goal">The least ratio to etcd's rate that is aimed at.</param>
/// <param name="Options">Those of the <see cref="GoClient"/>.</param>
internal sealed record UsualLoad(string Name, string Title, double Goal, string Options)
{
    public static IReadOnlyList<UsualLoad> All { get; } =
    [
        new("update", "updates of 2 KiB, 128 workers", 2, "--load=update --watchers=3 --keys=2048 --value-bytes=2048 --workers=128"),
        new("pod", "updates of 16 KiB, 64 workers", 1.5, "--load=update --watchers=3 --keys=2048 --value-bytes=16384 --workers=64"),
        new("watched", "puts with 1,000 watchers on 3 streams, 16 workers", 1.5, "--watchers=1000 --workers=16"),
        new("streams", "puts with 1,000 watchers on 1,000 streams, 16 workers", 1.5, "--watchers=1000 --streams=1000 --workers=16"),
        new("renew-once", "renewals that each open a stream, 64 workers", 1, "--load=renew-once --workers=64"),
        new("renew", "renewals on open streams, 256 workers", 1.3, "--load=renew --workers=256"),
        new("megabyte", "puts of 1 MB, 8 workers", 1.1, "--keys=64 --value-bytes=1000000 --workers=8"),
        new("lone", "puts, 1 worker", 1.1, "--workers=1"),
        new("few", "puts, 16 workers", 1, "--workers=16"),
        new("put", "puts, 256 workers", 2.2, "--workers=256"),
        new("lone-get", "linearizable gets, 1 worker", 1, "--load=get --keys=64 --workers=1"),
        new("get", "linearizable gets, 256 workers", 1.5, "--load=get --keys=2048 --workers=256"),
        new("list", "lists of 5,000 keys of 2 KiB in pages of 500, 4 workers", 1, "--load=list --keys=5000 --value-bytes=2048 --workers=4"),
    ];
}
