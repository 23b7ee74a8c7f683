using Paxos.Backup.Format;
using Paxos.Backup.Storage;

namespace Paxos.Backup.Reading;

/// <summary>What a verification has found.</summary>
/// <param name="Proven">How many bases are, byte for byte, what the base before and the log give.</param>
/// <param name="Revisions">How many were replayed.</param>
/// <param name="Damage">A sentence for each object that is damaged or missing.</param>
public sealed record Verification(int Proven, long Revisions, IReadOnlyList<string> Damage)
{
    /// <summary>For people.</summary>
    public string Describe(TimeSpan took) => Damage.Count > 0 ? string.Join('\n', Damage)
        : $"The archive is good. Revisions replayed: {Revisions}, in {took.TotalSeconds:0.0} s. Backups proven by the log: {Proven}.";
}

/// <summary>Replays a chain and compares each base with the result. After damage it goes on from the next base that is whole.</summary>
public static class Verifier
{
    /// <summary>Verifies a cluster's archive, and notes the result there. Of several clusters it takes the one that wrote last.</summary>
    /// <param name="point">May name the cluster, and one backup to check with the way there from the one before.</param>
    /// <exception cref="BackupException">The archive cannot be read.</exception>
    public static Verification Run(Archive archive, RestorePoint point, TimeProvider time, WorkProgress progress, Action<string> warn)
    {
        var plan = RestorePlan.Make(archive, point);
        var only = point.Backup is null ? null : plan.Bases[^1];
        var chains = only is null ? Chain.ListAll(plan.Chain.Archive) : [plan.Chain];
        var found = chains.ConvertAll(chain => Verify(chain, only, progress));
        var all = new Verification(found.Sum(it => it.Proven), found.Sum(it => it.Revisions), [.. found.SelectMany(it => it.Damage)]);
        try
        {
            var (from, to) = (only?.Slot ?? chains[0].Bases[0].Slot, only?.Slot ?? chains[^1].End);
            plan.Chain.Archive.WriteCheck(new CheckName(from, to, time.GetUtcNow(), IsGood: all.Damage.Count == 0));
        }
        catch (BackupException failure)
        {
            warn($"The result is not noted in the archive: {failure.Message}");
        }

        return all;
    }

    private static Verification Verify(Chain chain, BaseName? only, WorkProgress progress)
    {
        var (damage, proven, revisions) = (new List<string>(), 0, 0L);
        Replay? replay = null;
        foreach (var name in only is null ? chain.Bases : chain.Bases.Where(name => name.Slot <= only.Slot).TakeLast(2))
        {
            ApplyTo(new() { Slot = name.Slot });
            if (replay is null)
            {
                Try(() => replay = new Replay(chain, name, progress));
            }
            else
            {
                proven += Try(() => replay.Compare(name)) ? 1 : 0;
            }
        }

        if (only is null)
        {
            ApplyTo(new());
            damage.AddRange(chain.IsGapLoss ? [$"{chain.GapText} The newest moment before it is {Moment.Format(chain.To)}."] : []);
        }

        return new Verification(proven, revisions, damage);

        void ApplyTo(RestorePoint point)
        {
            if (replay is { State.Store: var store } && store.Revision is var before)
            {
                replay = Try(() => replay.ApplyTo(point)) ? replay : null;
                revisions += store.Revision - before;
            }
        }

        bool Try(Action step)
        {
            try
            {
                step();
                return true;
            }
            catch (DamagedArchiveException failure)
            {
                damage.Add(failure.Message);
                return false;
            }
        }
    }
}
