using Paxos.Protocol.Messages;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;
using Paxos.Simulator.Replicating;

namespace Paxos.Simulator.Lifecycle;

/// <summary>Carries one client node's calls to its source. At a cluster of this store they become requests to a real client role.</summary>
internal sealed class SourceLink(Region region, ClusterSite own)
{
    private const long WatchPollMilliseconds = 200;

    private static readonly ReplicaProblem NoResponse = new(ReplicaCondition.SourceUnreachable, "no response in time");

    private ModelSource? etcdConnection;
    private long nextRevision;
    private string? lastUrl;

    private Caller? Login => own.Manifest.HasSourceLogin ? Region.Root : null;

    /// <summary>As a node does, it tries the URL of its settings, and that of the replicated state once the source is known.</summary>
    public void Send(SourceCall call, Action<ReplicaProblem?> respond)
    {
        string?[] given = [own.Manifest.Source, own.Manifest.Source is null || call.Target.ClusterId != 0 ? call.Target.Urls : null];
        Try(new Queue<string>(given.OfType<string>().Distinct().OrderBy(url => url != lastUrl)), NoResponse);

        void Try(Queue<string> urls, ReplicaProblem worst)
        {
            if (!urls.TryDequeue(out var url))
            {
                respond(worst);
                return;
            }

            Travel(() => Serve(url, call, problem => Travel(() =>
            {
                if (problem is null && !region.Random.Chance(region.LossRate))
                {
                    lastUrl = url;
                    respond(null);
                }
                else
                {
                    Try(urls, problem?.Condition >= worst.Condition ? problem : worst);
                }
            })));
        }
    }

    public void Send(CallPartners partners, Action respond)
    {
        var left = partners.Calls.Count;
        foreach (var call in partners.Calls)
        {
            Travel(() => Serve(call.Target.Urls, call, problem => Travel(() =>
            {
                call.Failure = region.Random.Chance(region.LossRate) ? NoResponse : problem;
                if (--left == 0)
                {
                    respond();
                }
            })));
        }

        if (left == 0)
        {
            Travel(respond);
        }
    }

    private static ReplicaProblem? Set<T>(SourceCall<T> call, T result)
    {
        call.Result = result;
        return null;
    }

    private void Travel(Action arrive) => region.Agenda.After(region.Random.Next(1, region.LatencyMax), arrive);

    private void Serve(string url, SourceCall call, Action<ReplicaProblem?> respond)
    {
        switch (region.CutOff.Contains(own.Name) ? null : region.Sites.GetValueOrDefault(url))
        {
            case EtcdSite etcd when etcd.IsUp || call is CheckMembers:
                ServeAtEtcd(etcd, call, respond);
                break;
            case ClusterSite cluster when call.Target.Check(cluster.Id, url) is { } stranger:
                cluster.Send(Login, new ReadReplicaState(), RequestKind.LinearizableRead, it => respond(FindProblem(url, it) ?? stranger));
                break;
            case ClusterSite { IsUp: true } cluster when call is CheckWayBack check:
                check.RestoresItself = cluster.PickClient()?.Feeder.RestoresItself == true;
                var probe = new ProbeSource { Target = new(check.OwnUrls, own.Id, cluster.Id) };
                new SourceLink(region, cluster).Send(probe, problem => respond(Set(check, problem?.Detail ?? "")));
                break;
            case ClusterSite cluster when cluster.PickClient() is { } node:
                var (operation, kind) = Translate(call);
                var mayRun = operation is not ReplicaOperation it || it.Version <= cluster.NewestStore.Version || node.MayRaiseVersion;
                operation = mayRun ? operation : new ReadReplicaState();
                node.Serve(Login, operation, kind, result => respond(Complete(cluster, node, call, result)));
                break;
            default:
                respond(NoResponse);
                break;
        }
    }

    private void ServeAtEtcd(EtcdSite etcd, SourceCall call, Action<ReplicaProblem?> respond)
    {
        etcdConnection ??= etcd.Connect();
        call.Target = call.Target with { Urls = etcd.Model.Name };
        var problem = etcd.Model.Store.Access.State.IsEnabled && Login is null
            ? ReplicaProblem.LoginRequired("etcd: user name is empty")
            : etcdConnection.Serve(call);
        region.Agenda.After(call is ReadSourceChanges { Result.Changes: [] } ? WatchPollMilliseconds : 0, () => respond(problem));
    }

    // A range names its revision, so a standby can serve it without asking its own source.
    private (Operation Operation, RequestKind Kind) Translate(SourceCall call) => call switch
    {
        ReadSourceRange it => (SourceReads.ToOperation(it), RequestKind.SerializableRead),
        ReadSourceKeys it => (SourceReads.ToOperation(it), RequestKind.SerializableRead),
        CountSourceKeys it => (StoreContent.AllKeys(it.Revision) with { HasCountOnly = true }, RequestKind.SerializableRead),
        ReadSourceChanges => (new ChangesOperation(default, KeyRange.Unbounded, nextRevision), RequestKind.Watch),
        ReadSourceLeases => (new ReadLeaseGrants(long.MinValue), RequestKind.LinearizableRead),
        ReadUsersVersion or ReadSourceUsers => (new ExportAccessOperation(Skip: 0), RequestKind.LinearizableRead),
        ReadSourceQuotas => (new QuotasOperation(), RequestKind.LinearizableRead),
        CommandSource it => (it.Operation, RequestKind.Write),
        _ => (new ReadReplicaState(), RequestKind.LinearizableRead),
    };

    private ReplicaProblem? Complete(ClusterSite source, ClientNode node, SourceCall call, OperationResult? result)
    {
        nextRevision = (call as OpenSourceWatch)?.From ?? (result as ChangesResult)?.Next ?? nextRevision;
        return (call, result) switch
        {
            (ProbeSource it, ReplicaResult known) => Set(it, node.Feeder.Present(known, source.Name)),
            (SourceCall<SourcePage> it, _) when SourceReads.ToPage(result) is { } page => Set(it, page),
            (CountSourceKeys it, RangeResult all) => Set(it, all.Count),
            (ReadSourceChanges it, ChangesResult news) =>
                Set(it, new([.. news.Changes.Select(change => change.Current)], IsComplete: true)),
            (ReadSourceChanges it, FailedResult { Error: StoreError.Compacted }) =>
                Set(it, new([], IsComplete: true) { CompactRevision = source.NewestStore.CompactRevision }),
            (ReadSourceChanges it, null) when source.IsUp => Set(it, new([], IsComplete: true)),
            (ReadSourceLeases it, ReplicaResult known) => Set(it, known.Leases),
            (ReadUsersVersion it, AccessResult { State: var state }) =>
                Set(it, ((ulong)(2 * state.Revision) + (state.IsEnabled ? 1UL : 0), true)),
            (ReadSourceUsers it, AccessResult) when source.NewestStore.Access is var all =>
                Set(it, new(all.State with { TokenKey = region.DrawTokenKey() }, [.. all.Roles.Values], [.. all.Users.Values])),
            (ReadSourceQuotas it, QuotasResult all) => Set(it, [.. all.Quotas.Select(use => use.Quota)]),
            _ => FindProblem(source.Name, result),
        };
    }

    private static ReplicaProblem? FindProblem(string url, OperationResult? result) => result switch
    {
        null => NoResponse,
        FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken or StoreError.PermissionDenied } denial =>
            ReplicaProblem.LoginRequired($"{url}: {denial.Error}"),
        FailedResult failure => new(ReplicaCondition.SourceUnreachable, $"{url}: {failure.Error}"),
        _ => null,
    };
}
