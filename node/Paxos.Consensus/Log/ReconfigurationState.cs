using Paxos.Primitives;

namespace Paxos.Consensus.Log;

/// <summary>
/// The cluster's membership: which acceptors (voting members) it has, and how far their latest change has come. Like the store, it is
/// replicated state that every learner computes by applying the log.
/// </summary>
/// <remarks>
/// A change takes two log entries. <c>ChangeAcceptors</c> "decides" the next set of acceptors, which gets the next epoch number. The leader
/// then wins an election among both sets, proposes again what the old set may have committed, and appends <c>EpochStarted</c>. Once that is
/// applied, the epoch has "started", and elections no longer need the old set.
/// </remarks>
/// <param name="Configurations">The two newest configurations; null until the first change.</param>
/// <param name="StartedIn">
/// The slot in which the newest epoch (version of the acceptor set) started; <see cref="Slot.None"/> until it has, and in epoch 0.
/// </param>
/// <param name="Expected">The members added by peer URL through etcd's member API.</param>
public sealed record ReconfigurationState(Configurations? Configurations, Slot StartedIn, ExpectMembers Expected)
{
    /// <summary>The state of a cluster that was never reconfigured.</summary>
    public static ReconfigurationState Initial { get; } = new(null, Slot.None, new ExpectMembers(0, []));

    /// <summary>Whether nothing was ever changed. The state is then omitted from files and messages.</summary>
    public bool IsInitial => Configurations is null && Expected.Version == 0;

    /// <summary>The newest epoch that is decided.</summary>
    public uint Epoch => Configurations?.Epoch ?? 0;

    /// <summary>
    /// Whether everything that the epochs before <paramref name="epoch"/> could have chosen is applied (rule E4 in protocol.md).
    /// </summary>
    public bool HasStarted(uint epoch) => epoch == 0 || epoch < Epoch || (epoch == Epoch && StartedIn != Slot.None);

    /// <summary>The state after a command; exactly this object if the command does nothing.</summary>
    public ReconfigurationState Apply(Slot slot, ReconfigurationCommand command) => command switch
    {
        // E1: the first change from an epoch wins.
        ChangeAcceptors change when change.From.Epoch == Epoch => Change(change),
        EpochStarted started when started.Epoch == Epoch && !HasStarted(Epoch) => this with { StartedIn = slot },
        ExpectMembers expected when expected.Version == Expected.Version + 1 => this with { Expected = expected },
        _ => this,
    };

    private ReconfigurationState Change(ChangeAcceptors change)
    {
        Invariant.Check(HasStarted(change.From.Epoch), $"E5: {change.To} is decided before epoch {change.From.Epoch} has started");

        // Drop removed acceptors from the expected members, or they would be added again when they restart with an empty disk.
        var remainingMembers = Expected.Members
            .Where(member => change.From.Find(member.Name) is null || change.To.Find(member.Name) is not null).ToArray();
        return new ReconfigurationState(
            new Configurations(change.To, change.From),
            Slot.None,
            remainingMembers.Length == Expected.Members.Count ? Expected : new ExpectMembers(Expected.Version + 1, remainingMembers));
    }
}

/// <summary>A command that changes the <see cref="ReconfigurationState"/>. Only a leader makes one.</summary>
public abstract record ReconfigurationCommand : Command;

/// <summary>Decides the acceptors of the next epoch, unless an earlier command has (rule E1).</summary>
/// <param name="From">The configuration that it starts from, in full, because a new learner may know only later ones.</param>
/// <param name="To">The configuration of the next epoch.</param>
internal sealed record ChangeAcceptors(Configuration From, Configuration To) : ReconfigurationCommand;

/// <summary>A leader's first new command in an epoch: all that earlier epochs can have chosen lies before it (rule E4).</summary>
internal sealed record EpochStarted(uint Epoch) : ReconfigurationCommand;

/// <summary>Replaces the list of expected members, if its version is the next one.</summary>
/// <param name="Version">Counts the changes of the list.</param>
/// <param name="Members">At most <see cref="Configuration.AcceptorsMax"/>.</param>
public sealed record ExpectMembers(ulong Version, IReadOnlyList<ExpectedMember> Members) : ReconfigurationCommand;

/// <summary>
/// An acceptor that was announced by its address, as etcd's member API does it. It counts in no quorum until the leader has added its
/// disk. The entry stays after that, so that the member keeps its id.
/// </summary>
/// <param name="Id">Its id in etcd's member API.</param>
/// <param name="PeerUrls">Such as <c>http://10.0.0.4:7000</c>.</param>
/// <param name="AwaitsPromotion">Whether it stays outside the configuration; etcd calls such a member a learner.</param>
/// <param name="Name">The name of the acceptor that responded at that address; empty until one has.</param>
public sealed record ExpectedMember(ulong Id, IReadOnlyList<string> PeerUrls, bool AwaitsPromotion, string Name)
{
    /// <summary>Whether one of the URLs has this host:port.</summary>
    public bool IsAt(string address) => PeerUrls.Any(url => url.TrimEnd('/').EndsWith($"//{address}", StringComparison.OrdinalIgnoreCase));
}
