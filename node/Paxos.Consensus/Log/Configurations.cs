using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>
/// The two newest configurations (sets of acceptors, numbered by epoch) that a node knows. They are decided in the log (rule E1 in
/// protocol.md), so any node's report of them can be trusted. Older ones are never needed: a change is decided only when the previous one
/// is complete (rule E5).
/// </summary>
/// <remarks>
/// During a change of the acceptors, an election (phase 1) needs a quorum of both the old and the new set, much as in Raft's joint
/// consensus. Acceptors are identified by the ids of their disks, so one that has lost its data never counts as the same voter.
/// </remarks>
/// <param name="Previous">The configuration of the epoch before <paramref name="Newest"/>; null in epoch 0.</param>
public sealed record Configurations(Configuration Newest, Configuration? Previous = null)
{
    /// <summary>The newest epoch that is known to be decided.</summary>
    public uint Epoch => Newest.Epoch;

    /// <summary>The acceptors of both, each disk once, those of the newest first.</summary>
    public IEnumerable<ConfiguredAcceptor> Acceptors => Previous is null
        ? Newest.Acceptors
        : Newest.Acceptors.Concat(Previous.Acceptors.Where(acceptor => !Newest.Contains(acceptor.Disk)));

    /// <summary>Validates and combines two configurations that were read from a disk or received from another node.</summary>
    /// <exception cref="EncodingException">The second is not the one before the first.</exception>
    public static Configurations Checked(Configuration? newest, Configuration? previous) =>
        newest is not null && newest.Epoch == (previous?.Epoch + 1UL ?? 0) && newest.ClusterId == (previous ?? newest).ClusterId
            ? new Configurations(newest, previous)
            : throw new EncodingException(
                $"The newest set of acceptors, '{newest}', and the previous one, '{previous}', "
                + "must have the same cluster id and consecutive epochs (version numbers).");

    /// <summary>The configuration of an epoch; null if it is neither of the two.</summary>
    public Configuration? Find(uint epoch)
    {
        if (epoch == Epoch)
        {
            return Newest;
        }

        return epoch == Previous?.Epoch ? Previous : null;
    }

    /// <summary>Whether either of them contains the disk.</summary>
    public bool Contains(DiskId disk) => Newest.Contains(disk) || Previous?.Contains(disk) == true;

    /// <summary>
    /// Determines which configurations must each supply a phase-1 quorum (rules E3 and L5). A newly decided epoch counts only once a ballot
    /// of it is known, because its joining acceptors may never respond. The previous epoch counts until the new one has "started": until
    /// everything that earlier epochs could have chosen is applied.
    /// </summary>
    /// <param name="promisedEpoch">The epoch of the highest ballot that is known.</param>
    /// <param name="applied">The reconfiguration state that a learner has applied.</param>
    /// <returns>Null if that ballot is of an epoch that is not known here yet.</returns>
    public Electorate? FindElectorate(uint promisedEpoch, ReconfigurationState applied)
    {
        if (promisedEpoch > Epoch)
        {
            return null;
        }

        if (applied.HasStarted(Epoch))
        {
            return new Electorate(Newest);
        }

        return promisedEpoch == Epoch ? new Electorate(Newest, Previous) : new Electorate(Previous!);
    }
}

/// <summary>
/// The acceptors that phase 1 needs: a quorum of the ballot's epoch and, until that epoch has started, one of the previous epoch.
/// </summary>
/// <param name="Own">The configuration of the ballot's epoch.</param>
/// <param name="Previous">The one before; null once the ballot's epoch is known to have started.</param>
public sealed record Electorate(Configuration Own, Configuration? Previous = null)
{
    /// <summary>The acceptors to ask.</summary>
    public IEnumerable<ConfiguredAcceptor> Acceptors => new Configurations(Own, Previous).Acceptors;

    /// <summary>Whether these disks contain a phase-1 quorum of each configuration.</summary>
    public bool IsQuorum(IReadOnlyCollection<DiskId> disks)
    {
        var isOwnQuorum = Own.CountMembers(disks) >= Own.Phase1Quorum;
        return isOwnQuorum && (Previous is null || Previous.CountMembers(disks) >= Previous.Phase1Quorum);
    }
}
