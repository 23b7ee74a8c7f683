using Paxos.Backup.Format;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>
/// What the owner of some clusters can do and see. A site is the address and the machines of one cluster: one of <see cref="Sites"/>. Every
/// call blocks for a bounded time. Commands are run as root, and without a login where authentication is off.
/// </summary>
internal interface IDeployment
{
    public DateTimeOffset Now { get; }

    public DeploymentTimes Times { get; }

    /// <summary>Whether etcd demands a certificate. A replica that shows one and demands none serves only with etcd's users.</summary>
    public bool EtcdDemandsCertificate { get; }

    public void Wait(TimeSpan time);

    /// <summary>Writes a line to the log of the run.</summary>
    public void Note(string text);

    /// <summary>Starts all nodes of a stopped site on their folders as they are. It does not wait until they serve.</summary>
    public void Start(string site, Manifest manifest);

    public void Stop(string site, bool isGraceful);

    /// <summary>Empties all data folders of a stopped site.</summary>
    public void EmptyFolders(string site);

    /// <summary>Replaces the key file of a site that runs.</summary>
    public void WriteKeys(string site, IReadOnlyList<int> keys);

    /// <summary>Cuts or heals a site's connections to its source. The owner still reaches both.</summary>
    public void CutOffSource(string site, bool isCut);

    /// <summary>Cuts or heals all nodes' connections to the object store. The owner still reaches it.</summary>
    public void CutOffArchives(bool isCut);

    /// <summary>Carries out a procedure of repair.md to its end.</summary>
    /// <returns>False if the site has too few nodes for it.</returns>
    public bool Maintain(string site, Maintenance work);

    /// <summary>Writes the key with this number. The deployment chooses its value, and checks it in each read.</summary>
    public Outcome Put(string site, int key);

    /// <summary>The numbers of all keys; null if the read is refused or fails.</summary>
    public IReadOnlyList<int>? Read(string site, Login login, bool isLinearizable);

    /// <summary>Whether a harmless request that needs the role root is served, such as <c>user list</c>.</summary>
    public bool MayAdminister(string site, Login login);

    /// <summary>Runs a command with <c>--yes</c>. It need not wait for more than the command's acceptance.</summary>
    public Outcome Run(string site, OwnerCommand command);

    /// <summary>Null if no node responds. An etcd that runs is a primary.</summary>
    public SiteStatus? ReadStatus(string site);

    /// <summary>A restore that starts no cluster, such as <c>backup export</c>.</summary>
    public DryRun TryRestore(RestoreSource source, IReadOnlyList<int> keys);

    /// <summary>Whether <c>backup verify --archive</c> succeeds.</summary>
    public bool Verify(string archive, IReadOnlyList<int> keys);

    /// <summary>Abandons every history of a site's archive that its status names as a rival.</summary>
    public void AbandonRivals(string site);

    /// <summary>Runs <c>backup abandon --force</c> for these histories of a site's archive.</summary>
    public void Abandon(string site, IReadOnlyList<HistoryId> histories);

    /// <summary>Empties the folders of all acceptors of a site that runs, and starts them again. The learners keep theirs.</summary>
    /// <returns>What the nodes advise after a while; null if the site has no such folders.</returns>
    public IReadOnlyList<string>? LoseAcceptors(string site);
}

/// <summary>The names of the sites.</summary>
internal static class Sites
{
    public const string Etcd = "etcd";

    public static IReadOnlyList<string> Ours { get; } = ["a", "b", "c"];
}

/// <summary>The times that the manual promises with a deployment's settings.</summary>
/// <param name="RecoveryPoint">The age of a write that a healthy archive must have.</param>
/// <param name="Audit">Within it, learners notice new keys and changes to the archive.</param>
/// <param name="Users">Within it, a standby has its source's users.</param>
/// <param name="Patience">How long the owner waits for anything.</param>
internal sealed record DeploymentTimes(TimeSpan RecoveryPoint, TimeSpan Audit, TimeSpan Users, TimeSpan Patience);

/// <summary>The settings of all nodes of a site. An etcd has none.</summary>
internal sealed record Manifest
{
    /// <summary>The archive's prefix in the object store.</summary>
    public string? Archive { get; init; }

    /// <summary>The lines of the key file, for the archive and the restore. A number stands for a key, and 0 for <c>none</c>.</summary>
    public IReadOnlyList<int> Keys { get; init; } = [0];

    public RestoreSource? Restore { get; init; }

    /// <summary>The site in <c>replica-of</c>.</summary>
    public string? Source { get; init; }

    /// <summary>Whether it has root's name and password for its source.</summary>
    public bool HasSourceLogin { get; init; }

    public override string ToString() =>
        $"archive {Archive}, keys {string.Join('+', Keys)}, source {Source}{(HasSourceLogin ? " with a login" : "")}, {Restore}";
}

/// <summary>The settings <c>restore-from</c> and <c>begin-allow-empty</c>.</summary>
internal sealed record RestoreSource(string Archive, bool AllowsEmpty = false, DateTimeOffset? At = null, ulong? ClusterId = null)
{
    public bool IsNewest => this is { At: null, ClusterId: null };
}

/// <param name="Keys">The numbers of the restored keys; null if the restore is refused.</param>
/// <param name="Text">The refusal, or the warnings.</param>
internal sealed record DryRun(IReadOnlyList<int>? Keys, string Text)
{
    /// <summary>Whether it warns that the archive ends before the requested time.</summary>
    public bool IsBeyondEnd => Text.Contains("has nothing after", StringComparison.Ordinal);
}

internal enum Outcome
{
    Done,

    /// <summary>It had no effect. For a put: the cluster is a replica, or has the alarm CORRUPT.</summary>
    Refused,

    /// <summary>Any other failure, after which it may still take effect.</summary>
    Unknown,
}

internal enum Login
{
    Nobody,
    Guest,
    Root,
}

internal enum Maintenance
{
    KillNode,
    EmptyOneFolder,
    ChangeAcceptors,
}

internal enum OwnerCommand
{
    /// <summary>Adds root, and a guest who may read all keys, unless they exist. Then it enables authentication.</summary>
    EnableUsers,

    /// <summary>Takes the guest's role away, if the guest has it.</summary>
    RevokeGuest,

    /// <summary>Sets a quota on the keys' prefix that is never reached.</summary>
    SetQuota,

    /// <summary>Compacts up to the present revision.</summary>
    Compact,

    BackUp,
    Switchover,
    Fence,
    UndoFence,
    Promote,
    FailOver,
    Forget,
    Reinitialize,

    /// <summary><c>etcdctl alarm disarm</c>.</summary>
    DisarmAlarms,
}
