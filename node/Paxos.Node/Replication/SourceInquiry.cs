using Grpc.Core;
using Paxos.Node.Replication.Source;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication;

/// <summary>Asks the source on behalf of an administrator's command, on whichever client node serves that.</summary>
internal sealed class SourceInquiry(SharedFeeder feeder, SourceClient source, SourceIdentity target)
{
    /// <summary>A silent source must not outlast the caller's patience, least of all after a disaster.</summary>
    public async Task<ProbeSource> ProbeAsync(TimeSpan limit)
    {
        var probe = new ProbeSource { Target = target };
        await source.RunAsync(probe, limit);
        return probe;
    }

    public async Task<SourceEvidence> GatherEvidenceAsync(ReplicaState state)
    {
        var urls = EtcdMembers.Split($"{state.Report.Members},{state.Source},{feeder.Options.Source}").Distinct();
        var members = new CheckMembers(ReplicaPlans.NeedsStoppedSource(state) ? [.. urls] : []) { Target = target };
        var probing = ProbeAsync(MemberChecks.Timeout);
        await source.RunAsync(members);
        var running = members.Result.Where(it => it.State == MemberState.Running).Select(it => it.Url);
        var probe = await probing;
        return feeder.Use(it => it.ToEvidence(probe, [.. running]));
    }

    /// <summary>Makes the calls of a rehearsal or a comparison.</summary>
    /// <exception cref="RpcException">One has failed.</exception>
    public async Task RunAsync(IEnumerable<FeederCall> work, Func<Operation, Task<OperationResult>> runAtStore)
    {
        using var calls = work.GetEnumerator();
        while (feeder.Use(_ => calls.MoveNext()))
        {
            if (calls.Current is StoreCall own)
            {
                own.Outcome = await runAtStore(own.Operation);
                continue;
            }

            var call = (SourceCall)calls.Current;
            call.Target = target;
            await source.RunAsync(call);
            if (call.Failure is { } failure)
            {
                throw new RpcException(new Status(
                    StatusCode.FailedPrecondition, $"the source cannot be read ({failure.Detail}): make it available first"));
            }
        }
    }
}
