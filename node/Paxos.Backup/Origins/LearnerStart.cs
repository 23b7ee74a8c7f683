using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Consensus.Starting;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Backup.Origins;

/// <summary>Responds to a blank learner with the state that <see cref="StartRule"/> lets it start from.</summary>
/// <param name="source">The setting <c>restore-from</c>; null without it.</param>
/// <param name="openOwn">Opens the archive to which the cluster will write; null if it has none.</param>
public sealed class LearnerStart(OriginSource? source, Func<Archive>? openOwn)
{
    // Loading a source takes a whole restore, and a waiting learner asks every few seconds.
    private StartWaitException? lastWait;

    /// <param name="load">Loads the source.</param>
    /// <exception cref="BackupException">The cluster must wait, or something cannot be read.</exception>
    public Message Respond(LoadOrigin request, Func<OriginLoaded> load)
    {
        if (request.Decided is not null)
        {
            return load();
        }

        try
        {
            // Both ways on for a former standby need a restart.
            if (lastWait is { Decision: StartDecision.WaitAsFormerStandby })
            {
                throw lastWait;
            }

            if (lastWait?.Refused is { } refused)
            {
                CheckOwnArchive(request, refused);
                lastWait = null;
            }

            var loaded = source is null ? null : load();
            CheckOwnArchive(request, loaded?.Command.Origin ?? Origin.Empty);
            return (Message?)loaded ?? new NothingToRestore();
        }
        catch (StartWaitException wait)
        {
            lastWait = wait;
            throw;
        }
    }

    /// <summary>The learner's message for a failure of <see cref="Respond"/>.</summary>
    public static OriginNotLoaded ToMessage(Exception failure) =>
        new(failure.Message) { Decision = (failure as StartWaitException)?.Decision ?? StartDecision.Restore };

    private void CheckOwnArchive(LoadOrigin request, Origin origin)
    {
        if (openOwn is not null)
        {
            using var own = openOwn();
            RivalHistories.Check(own, request.ClusterId, source, origin);
        }
    }
}
