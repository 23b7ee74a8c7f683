using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// For a replica that has stopped, and so takes no users: reports that a login is needed once the source has enabled authentication. The
/// client nodes then refuse everybody, unless the replica has it enabled too (rule U4 in protocol.md).
/// </summary>
internal sealed class FrozenUsersCheck(FeederContext context, FeederWorker worker)
{
    private const long IntervalMilliseconds = 5_000;

    // Reading the users of an etcd downloads a snapshot, so that is done once for each version.
    private (ulong Version, bool IsEnabled)? lastRead;

    public IEnumerable<FeederCall> Run()
    {
        // That routine has ended, and its last problem would hide this one's.
        worker.Tenure.Problems.Remove(FeederTask.Changes);
        var check = new ReadUsersVersion();
        yield return check;
        var version = check.Result.Version;
        if (version != context.State.Users.Version && version != lastRead?.Version)
        {
            var read = new ReadSourceUsers();
            yield return read;
            lastRead = (version, read.Result.State.IsEnabled);
        }

        if (lastRead == (version, true))
        {
            yield return worker.Wait(0) with { Failure = ReplicaProblem.LoginRequired(context.State.Source) };
        }

        worker.ClearProblem();
        yield return worker.Wait(IntervalMilliseconds);
    }
}
