using System.Buffers.Binary;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Serving.Messages;
using Paxos.Simulator.Features;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle;

/// <summary>Carries out an owner's actions in a <see cref="Region"/>. Virtual time passes while a call blocks.</summary>
internal sealed class SimulatedDeployment(Region region) : IDeployment
{
    private const string Guest = "guest";

    private static readonly RangeOperation AllKeys = new("k"u8.ToArray(), "l"u8.ToArray(), 0, 0, 0);

    private readonly Dictionary<long, string> jumpedRevisions = [];

    public DateTimeOffset Now => region.GetUtcNow();

    public DeploymentTimes Times { get; } = new(
        RecoveryPoint: ArchivingNode.Options.LagMax + TimeSpan.FromSeconds(1),
        Audit: ArchivingNode.Options.RefreshInterval + TimeSpan.FromSeconds(3),
        Users: TimeSpan.FromSeconds(15),
        Patience: TimeSpan.FromSeconds(90));

    public bool EtcdDemandsCertificate => false;

    public SideTraffic SideTraffic { get; } = new(region);

    public void Wait(TimeSpan time) => region.Agenda.Run((long)time.TotalMilliseconds);

    public void Note(string text) => region.Note(text);

    public void Start(string site, Manifest manifest)
    {
        if (!region.Sites.TryGetValue(site, out var known))
        {
            known = region.Sites[site] = site == Sites.Etcd ? new EtcdSite(region, site) : new ClusterSite(region, site);
        }

        known.Start(manifest);
    }

    public void Stop(string site, bool isGraceful) => region.Sites[site].Stop(isGraceful);

    public void EmptyFolders(string site) => region.Sites.Remove(site);

    public void WriteKeys(string site, IReadOnlyList<int> keys) => At(site).Manifest = At(site).Manifest with { Keys = keys };

    public void CutOffSource(string site, bool isCut) => _ = isCut ? region.CutOff.Add(site) : region.CutOff.Remove(site);

    public void CutOffArchives(bool isCut) => region.Bucket.IsCutOff = isCut;

    public bool Maintain(string site, Maintenance work) => new Repairs(region, At(site).World).Run(work);

    public Outcome Put(string site, int key)
    {
        byte[] name = [(byte)'k', 0, 0, 0, 0];
        BinaryPrimitives.WriteInt32BigEndian(name.AsSpan(1), key);
        var result = Call(site, Login.Root, new PutOperation(name, ValueOf(key)), RequestKind.Write);
        if (result is WrittenResult written)
        {
            CheckUnused(written.Revision, site);
            SideTraffic.Follow(region.Sites[site], written.Revision);
            return Outcome.Done;
        }

        return result is FailedResult { Error: StoreError.ReadOnlyReplica or StoreError.Corrupt } ? Outcome.Refused : Outcome.Unknown;
    }

    public IReadOnlyList<int>? Read(string site, Login login, bool isLinearizable) =>
        ToKeys(Call(site, login, AllKeys, isLinearizable ? RequestKind.LinearizableRead : RequestKind.SerializableRead));

    public bool MayAdminister(string site, Login login) =>
        Call(site, login, new ListUsersOperation(), RequestKind.LinearizableRead) is AccessResult;

    public Outcome Run(string site, OwnerCommand command)
    {
        switch (command)
        {
            case OwnerCommand.EnableUsers:
                return Write(
                    site,
                    new AddUserOperation(AccessTable.Root, "hash"u8.ToArray()),
                    new GrantRoleOperation(AccessTable.Root, AccessTable.Root),
                    new AddUserOperation(Guest, "hash"u8.ToArray()),
                    new AddRoleOperation(Guest),
                    new GrantPermissionOperation(Guest, new(KeyAccess.Read, new(KeyRange.Unbounded, KeyRange.Unbounded))),
                    new GrantRoleOperation(Guest, Guest),
                    new EnableAuthOperation(region.DrawTokenKey()));
            case OwnerCommand.RevokeGuest:
                return Write(site, new RevokeRoleOperation(Guest, Guest));
            case OwnerCommand.SetQuota:
                return Write(site, new SetQuotaOperation(new("k"u8.ToArray(), 1 << 30)));
            case OwnerCommand.Compact:
                var all = Call(site, Login.Root, AllKeys, RequestKind.LinearizableRead) as RangeResult;
                return all is null ? Outcome.Refused : Write(site, new CompactOperation(all.Revision));
            case OwnerCommand.BackUp:
                At(site).Archivers.ForEach(archiver => archiver.RequestBase(archiver.Position?.AppliedTo ?? default));
                return Outcome.Done;
            case OwnerCommand.DisarmAlarms:
                ((EtcdSite)region.Sites[site]).Alarms.Clear();
                return Outcome.Done;
            default:
                return At(site).PickClient()?.Run(command) ?? Outcome.Refused;
        }
    }

    public SiteStatus? ReadStatus(string site) => region.Sites[site].ReadStatus();

    public DryRun TryRestore(RestoreSource source, IReadOnlyList<int> keys)
    {
        try
        {
            var warnings = new List<string>();
            var loaded = Restores.Load(region, new() { Restore = source, Keys = keys }, new LoadOrigin(null), isNode: false, warnings.Add);
            return new DryRun(ToKeys(loaded.Store.Current().Read(AllKeys)), string.Join(' ', warnings));
        }
        catch (BackupException refusal)
        {
            return new DryRun(null, refusal.Message);
        }
    }

    public bool Verify(string archive, IReadOnlyList<int> keys)
    {
        try
        {
            using var opened = region.Bucket.Open(archive, keys, isNode: false);
            return RestoreForecast.Verify(opened, new RestorePoint(), region, WorkProgress.None, Note).IsGood;
        }
        catch (BackupException)
        {
            return false;
        }
    }

    public void AbandonRivals(string site)
    {
        var cluster = At(site);
        using var archive = region.Bucket.Open(cluster.Manifest.Archive!, cluster.Manifest.Keys, isNode: false);
        foreach (var verdict in cluster.Archivers.Select(archiver => archiver.EvaluateHealth().Verdict).Distinct())
        {
            try
            {
                if (verdict is { Advice: ArchiveAdvice.AbandonOther, Other: { } rival })
                {
                    Abandonment.Abandon(archive, rival, running: verdict.History, isForced: false);
                }
            }
            catch (BackupException refusal)
            {
                Note(refusal.Message);
            }
        }
    }

    public void Abandon(string site, IReadOnlyList<HistoryId> histories)
    {
        var manifest = At(site).Manifest;
        using var archive = region.Bucket.Open(manifest.Archive!, manifest.Keys, isNode: false);
        foreach (var history in histories)
        {
            Abandonment.Abandon(archive, history, running: null, isForced: true);
        }
    }

    public IReadOnlyList<string>? LoseAcceptors(string site) => At(site).IsUp ? new Repairs(region, At(site).World).LoseAcceptors() : null;

    private ClusterSite At(string site) => (ClusterSite)region.Sites[site];

    // Every blank store begins with the same low revisions.
    private void CheckUnused(long revision, string site)
    {
        if (revision > RevisionJump.Fixed && !jumpedRevisions.TryAdd(revision, site))
        {
            throw new ViolationException("durability", $"{site} uses revision {revision}, which {jumpedRevisions[revision]} has used");
        }
    }

    private byte[] ValueOf(int key) =>
        [.. Enumerable.Repeat((byte)key, region.Scenario.Has(Feature.ValueFiles) && key % 4 == 0 ? 300 : 1 + (key % 8))];

    private List<int>? ToKeys(OperationResult? result) => (result as RangeResult)?.KeyValues.Select(entry =>
    {
        var key = BinaryPrimitives.ReadInt32BigEndian(entry.Key.Span[1..]);
        return entry.Value.Span.SequenceEqual(ValueOf(key))
            ? key
            : throw new ViolationException("durability", $"key {key} has a wrong value");
    }).ToList();

    // Only the last step's result counts, because a repeated command finds some of the earlier ones done.
    private Outcome Write(string site, params Operation[] steps) =>
        Array.ConvertAll(steps, step => Call(site, Login.Root, step, RequestKind.Write))[^1] switch
        {
            null => Outcome.Unknown,
            FailedResult => Outcome.Refused,
            _ => Outcome.Done,
        };

    private OperationResult? Call(string site, Login login, Operation operation, RequestKind kind)
    {
        var caller = login switch
        {
            Login.Root => Region.Root,
            Login.Guest => new Caller(CallerKind.Name, Guest),
            _ => null,
        };
        return region.Await<OperationResult?>(done => region.Sites[site].Send(caller, operation, kind, done));
    }
}
