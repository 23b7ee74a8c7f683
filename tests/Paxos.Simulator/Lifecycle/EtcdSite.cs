using System.IO.Hashing;
using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Lifecycle;

/// <summary>An etcd: one store behind etcd's alarms, members and habits.</summary>
internal sealed class EtcdSite(Region region, string name) : Site(name)
{
    // As etcd 3.4 does.
    private readonly bool hidesPasswords = region.Random.Chance(0.4);
    private readonly SortedSet<long> twiceChanged = [];
    private KeyValueStore store = new();

    public override ulong Id { get; set; } = region.Random.NextBits();

    public override bool IsUp => !IsStopped;

    public override KeyValueStore Store => store;

    public override bool AcceptsWrites => Alarms.Count == 0;

    /// <summary>The alarms CORRUPT.</summary>
    public SortedSet<ulong> Alarms { get; } = [];

    /// <summary>Whether it reports the alarm NOSPACE.</summary>
    public bool IsFull { get; set; }

    public bool HasSilentMember { get; set; }

    /// <summary>How many times to live each replica has read.</summary>
    public Dictionary<ulong, int> LeaseReads { get; } = [];

    public override void Start(Manifest manifest)
    {
        IsStopped = false;
        Incarnation++;
    }

    public override void Stop(bool isGraceful) => IsStopped = true;

    public override void RollBack(KeyValueStore backup)
    {
        store = backup;
        Incarnation++;
    }

    public override void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond) =>
        respond(IsUp ? Execute(caller, operation) : null);

    public override OperationResult Run(Operation operation) =>
        region.RunAlone(this, operation, done => done(Execute(Region.Root, operation)));

    public override SiteStatus? ReadStatus() => IsUp ? new(region.GetUtcNow(), Id, $"{Alarms.Count} alarms") : null;

    /// <summary>Deletes and then puts each key in one revision, or the reverse. The store keeps the last change.</summary>
    public void ChangeTwice(IReadOnlyList<(byte[] Key, bool EndsWithPut)> keys)
    {
        var revision = store.Revision + 1;
        foreach (var (key, endsWithPut) in keys)
        {
            store.KeySpace.Repeat(endsWithPut ? new(key, key, revision, revision, Version: 1) : new(key, default, 0, revision, Version: 0));
        }

        store.KeySpace.EndRevision();
        twiceChanged.Add(revision);
        region.OnChanged(this);
    }

    /// <summary>What a watch gets of the same key and revision before a change; null for nothing.</summary>
    public KeyValue? FindEarlierEvent(Change change) => change switch
    {
        // A transaction may put a key and then delete it.
        ({ IsTombstone: true } current, { } previous) when current.ModRevision % 3 == 0 =>
            previous with { ModRevision = current.ModRevision, Version = previous.Version + 1 },
        _ when !twiceChanged.Contains(change.Current.ModRevision) => null,
        ({ IsTombstone: true } current, null) => current with { CreateRevision = current.ModRevision, Version = 1 },
        ({ IsTombstone: false } current, not null) => Entries.Deletion(current.Key, current.ModRevision),
        _ => null,
    };

    public MemberFinding Check(string url) => new(url, url != Name ? MemberState.Silent : IsUp ? MemberState.Running : MemberState.Stopped);

    /// <summary>Serves a feeder's call that etcd answers in a way of its own.</summary>
    /// <returns>False for any other call.</returns>
    public bool TryServe(SourceCall call)
    {
        switch (call)
        {
            case ProbeSource probe:
                probe.Result = new(Id, store.Revision, SourceKind.Etcd, Name) { Alarms = [.. Alarms], IsFull = IsFull };
                return true;
            case SurveySource survey:
                foreach (var it in store.Current().ExportAll())
                {
                    survey.Sizes.Add(it.Key.Span, it.ModRevision, it.Key.Length + it.Value.Length, it.IsTombstone);
                }

                return true;
            case ReadSourceLeases read:
                var leases = store.Current().Leases;
                read.Result = [.. leases.Select(it => new LeaseGrant(it.Id, read.Known.Contains(it.Id) ? 0 : it.TimeToLiveSeconds))];
                LeaseReads[read.Target.OwnId] = LeaseReads.GetValueOrDefault(read.Target.OwnId) + read.Result.Count(it => it.Seconds > 0);
                return true;
            case ReadUsersVersion read when hidesPasswords:
                var users = System.Text.Encoding.UTF8.GetBytes(StoreContent.Users(store, withPasswords: false));
                read.Result = (XxHash3.HashToUInt64(users), false);
                return true;
            case ReadSourceMembers list:
                list.Members = HasSilentMember ? [new(1, [Name]), new(2, [])] : [new(1, [Name])];
                list.Result = Name;
                return true;
            case SetSourceAlarm alarm:
                _ = alarm.IsRaised ? Alarms.Add(alarm.MemberId) : Alarms.Remove(alarm.MemberId);
                region.Note($"{Name}: alarm {alarm.MemberId:x} {alarm.IsRaised}");
                return true;
            default:
                return false;
        }
    }

    public override string ToString() => $"{Name} at {store.Revision}, {Alarms.Count} alarms";

    private OperationResult Execute(Caller? caller, Operation operation)
    {
        if (OperationRules.IsReadOnly(operation))
        {
            return store.Read(Caller.Wrap(caller, operation));
        }

        // An alarm lets renewals and changes of users pass.
        if (Alarms.Count > 0 && operation is not (AccessOperation or RenewLeaseOperation))
        {
            return new FailedResult(StoreError.Corrupt, "corrupt cluster");
        }

        store.PassTime(region.Agenda.Now, untilRevision: Alarms.Count > 0 ? 0 : long.MaxValue);
        region.OnChanged(this);
        var result = store.Apply(Caller.Wrap(Region.Root, operation));
        store.Sweep();
        region.OnChanged(this);
        return result;
    }
}
