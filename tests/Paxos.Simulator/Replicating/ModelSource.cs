using System.IO.Hashing;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>Serves one client node's calls to its source, as etcd or this store would.</summary>
internal sealed class ModelSource(ReplicaWorld world)
{
    private const int ResponseBytesMax = 1_500;

    private readonly Queue<KeyValue> received = new();
    private long nextRevision;
    private int incarnation;
    private bool isStalled;

    /// <summary>Whether a read of the watch would return at once.</summary>
    public bool HasChanges(SourceCall call) =>
        received.Count > 0 || (!isStalled && world.At(call.Target.Urls).Store.Revision >= nextRevision);

    public ReplicaProblem? Serve(SourceCall call)
    {
        var source = world.At(call.Target.Urls);
        if (call is CheckMembers check)
        {
            var state = source.IsStopped ? MemberState.Stopped : MemberState.Running;
            return Set(check, [.. check.Urls.Select(url => new MemberFinding(url, url == source.Name ? state : MemberState.Silent))]);
        }

        if (source.IsStopped || (call is ReadSourceChanges && incarnation != source.Incarnation))
        {
            return new(ReplicaCondition.SourceUnreachable, "connection refused");
        }

        return source.Refusal ?? call.Target.Check(source.Id, source.Name) ?? call switch
        {
            ProbeSource it => Set(it, Probe(source)),
            ReadSourceRange it => ReadRange(source, it),
            ReadSourceKeys it => SourceReads.ToPage(source.Run(SourceReads.ToOperation(it))) is { } page ? Set(it, page) : Refused(),
            SurveySource it => Survey(source, it.Sizes),
            CountSourceKeys it => source.Run(StoreContent.AllKeys(it.Revision)) is RangeResult all ? Set(it, all.Count) : Refused(),
            ReadSourceChanges it => Set(it, TakeChanges(source)),
            ReadSourceLeases it => ReadLeases(source, it),
            ReadUsersVersion it => Set(it, (VersionOfUsers(source), !source.HidesPasswords)),
            ReadSourceUsers it when source.Store.Access is var table =>
                Set(it, new(table.State, [.. table.Roles.Values.Reverse()], [.. table.Users.Values.Reverse()])),
            ReadSourceQuotas it => Set(it, [.. source.Store.Quotas.Select(use => use.Quota)]),
            ReadSourceMembers it => ListMembers(source, it),
            CheckWayBack it => Set(it, source.Nodes.TrueForAll(node => node.IsCutOff) ? "no route" : ""),
            _ => Change(source, call),
        };
    }

    private static ReplicaProblem Refused() => new(ReplicaCondition.SourceUnreachable, "refused");

    private static ReplicaProblem? Set<T>(SourceCall<T> call, T result)
    {
        call.Result = result;
        return null;
    }

    private static SourceProbe Probe(StoreCluster source) => source.IsEtcd
        ? new(source.Id, source.Store.Revision, SourceKind.Etcd, source.Name) { Alarms = [.. source.Alarms], IsFull = source.IsFull }
        : SourceProbe.Of(source.Id, source.Name, (ReplicaResult)source.Store.Read(Caller.Wrap(Caller.Node, new ReadReplicaState()))) with
        {
            Learners = [(ulong)source.Incarnation],
        };

    private static ReplicaProblem? ListMembers(StoreCluster source, ReadSourceMembers list)
    {
        list.Members = source.HasSilentMember ? [new(1, [source.Name]), new(2, [])] : [new(1, [source.Name])];
        return Set(list, source.Name);
    }

    private static ReplicaProblem? ReadLeases(StoreCluster source, ReadSourceLeases read)
    {
        var leases = source.Store.Current().Leases
            .Select(lease => new LeaseGrant(lease.Id, source.IsEtcd && read.Known.Contains(lease.Id) ? 0 : lease.TimeToLiveSeconds))
            .ToList();
        source.LeaseReads[read.Target.OwnId] = source.LeaseReads.GetValueOrDefault(read.Target.OwnId) + leases.Count(it => it.Seconds > 0);
        return Set(read, leases);
    }

    private static ulong VersionOfUsers(StoreCluster source) => source.HidesPasswords
        ? XxHash3.HashToUInt64(System.Text.Encoding.UTF8.GetBytes(StoreContent.Users(source.Store, withPasswords: false)))
        : (ulong)source.Store.Access.State.Version;

    private static ReplicaProblem? Survey(StoreCluster source, SourceSizes sizes)
    {
        foreach (var version in source.Store.Current().ExportAll())
        {
            sizes.Add(version.Key.Span, version.ModRevision, version.Key.Length + version.Value.Length, version.IsTombstone);
        }

        return null;
    }

    private ReplicaProblem? ReadRange(StoreCluster source, ReadSourceRange read)
    {
        if (SourceReads.ToPage(source.Run(SourceReads.ToOperation(read))) is not { } page)
        {
            return Refused();
        }

        // The comparison's pages do not shrink with the options, and never have this limit.
        var isPaged = source.IsEtcd && read.Limit == world.Options.PageKeys && world.Clusters.Exists(it => it.Id == read.Target.OwnId);
        var bytes = page.Keys.Sum(Entries.BytesOf);
        var isSmall = page.Keys.Count <= SourcePager.CautiousKeys || bytes <= 2 * world.Options.PageBytes;
        ReplicaWorld.Expect(!isPaged || isSmall, "replica-harm", () => $"etcd builds a response of {bytes} bytes.");
        var isTooLarge = page.More && page.Keys.Sum(it => it.Value.Length + 90) > ResponseBytesMax;
        return Set(read, isTooLarge ? new([], More: false) { IsTooLarge = true } : page);
    }

    private ReplicaProblem? Change(StoreCluster source, SourceCall call)
    {
        switch (call)
        {
            case OpenSourceWatch open:
                received.Clear();
                nextRevision = open.From;
                incarnation = source.Incarnation;
                isStalled = false;
                break;
            case SetSourceAlarm alarm:
                _ = alarm.IsRaised ? source.Alarms.Add(alarm.MemberId) : source.Alarms.Remove(alarm.MemberId);
                world.Note(source.Name, $"alarm {alarm.MemberId:x} {alarm.IsRaised}");
                break;
            case CommandSource { Operation: var operation } when operation.Version > source.Store.Version && !source.IsUpgraded:
                break;
            default:
                source.Run(((CommandSource)call).Operation);
                break;
        }

        return null;
    }

    private SourceChanges TakeChanges(StoreCluster source)
    {
        isStalled |= world.Random.Chance(world.LossRate / 4);
        if (received.Count == 0 && !isStalled)
        {
            var result = source.Run(new ChangesOperation(default, KeyRange.Unbounded, nextRevision) { ReturnsPrevious = true });
            if (result is FailedResult { Error: StoreError.Compacted })
            {
                return new([], IsComplete: true) { CompactRevision = source.Store.CompactRevision };
            }

            Receive(source, result as ChangesResult ?? new(0, nextRevision, []));
        }

        var changes = new List<KeyValue>();
        var count = source.KeepsRevisionsWhole ? received.Count : world.Random.Next(1, Math.Max(3, world.Options.CommandBytes / 20));
        while (changes.Count < count && received.TryDequeue(out var change))
        {
            changes.Add(change);
        }

        return new(changes, IsComplete: received.Count == 0 || received.Peek().ModRevision != changes[^1].ModRevision);
    }

    private void Receive(StoreCluster source, ChangesResult result)
    {
        var lost = result.Changes.FirstOrDefault(change => change.Current.ModRevision == source.LossyRevision);
        foreach (var (current, previous) in result.Changes.Where(change => change != lost))
        {
            // etcd lets a transaction put a key and then delete it.
            if (source.IsEtcd && current.IsTombstone && previous is not null && current.ModRevision % 3 == 0)
            {
                received.Enqueue(previous with { ModRevision = current.ModRevision, Version = previous.Version + 1 });
            }

            if (source.TwiceChanged.Contains(current.ModRevision) && current.IsTombstone == (previous is null))
            {
                var created = current with { CreateRevision = current.ModRevision, Version = 1 };
                received.Enqueue(current.IsTombstone ? created : Entries.Deletion(current.Key, current.ModRevision));
            }

            received.Enqueue(current);
        }

        nextRevision = result.Next;
    }
}
