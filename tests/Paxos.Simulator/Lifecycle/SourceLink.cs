using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle;

/// <summary>Carries one client node's calls to its source. At a cluster of this store they become requests to a real client role.</summary>
internal sealed class SourceLink(Region region, ClusterSite own, ClientNode caller)
{
    private const int ResponseBytesMax = 1_500;
    private const long SilenceMilliseconds = 2_500;

    private SourceWatch? watch;
    private string? lastUrl;

    private Caller? Login => own.Manifest.HasSourceLogin ? Region.Root : null;

    private bool IsCutOff => caller.IsCutOff || region.CutOff.Contains(own.Name);

    /// <summary>As a node does, it tries the URL of its settings, and that of the replicated state once the source is known.</summary>
    public void Send(SourceCall call, Action<ReplicaProblem?> respond)
    {
        if (call is CheckMembers check)
        {
            CheckMembers(check, respond);
            return;
        }

        string?[] given = [own.Manifest.Source, own.Manifest.Source is null || call.Target.ClusterId != 0 ? call.Target.Urls : null];
        Try(new Queue<string>(given.OfType<string>().Distinct().OrderBy(url => url != lastUrl)), Region.NoResponse);

        void Try(Queue<string> urls, ReplicaProblem worst)
        {
            if (!urls.TryDequeue(out var url))
            {
                respond(worst);
                return;
            }

            Carry(url, call, problem =>
            {
                if (problem is null)
                {
                    lastUrl = url;
                    respond(null);
                }
                else
                {
                    Try(urls, problem.Condition >= worst.Condition ? problem : worst);
                }
            });
        }
    }

    public void Send(CallPartners partners, Action respond)
    {
        var left = partners.Calls.Count;
        foreach (var call in partners.Calls)
        {
            Carry(call.Target.Urls, call, problem =>
            {
                call.Failure = problem;
                if (--left == 0)
                {
                    respond();
                }
            });
        }

        if (left == 0)
        {
            region.Deliver(1, respond);
        }
    }

    private static ReplicaProblem? Set<T>(SourceCall<T> call, T result)
    {
        call.Result = result;
        return null;
    }

    // A range names its revision, so a standby can serve it without asking its own source.
    private static (Operation Operation, RequestKind Kind) Translate(SourceCall call) => call switch
    {
        ReadSourceRange it => (
            new RangeOperation(it.Range.From, it.Range.RangeEnd, it.Limit, it.Revision, 0) { HasCountOnly = it.HasCountOnly },
            RequestKind.SerializableRead),
        ReadSourceKeys it => (
            new TransactionOperation([], [.. it.Keys.Select(key => new RangeOperation(key, default, 0, it.Revision, 0))], []),
            RequestKind.SerializableRead),
        CountSourceKeys it => (StoreContent.AllKeys(it.Revision) with { HasCountOnly = true }, RequestKind.SerializableRead),
        ReadSourceLeases => (new ReadLeaseGrants(long.MinValue), RequestKind.LinearizableRead),
        ReadUsersVersion or ReadSourceUsers => (new ExportAccessOperation(Skip: 0), RequestKind.LinearizableRead),
        ReadSourceQuotas => (new QuotasOperation(), RequestKind.LinearizableRead),
        CommandSource it => (it.Operation, RequestKind.Write),
        _ => (new ReadReplicaState(), RequestKind.LinearizableRead),
    };

    private static ReplicaProblem? FindProblem(string url, OperationResult? result) => result switch
    {
        null => Region.NoResponse,
        FailedResult { Error: StoreError.NoCaller or StoreError.InvalidToken or StoreError.PermissionDenied } denial =>
            ReplicaProblem.LoginRequired($"{url}: {denial.Error}"),
        FailedResult failure => new(ReplicaCondition.SourceUnreachable, $"{url}: {failure.Error}"),
        _ => null,
    };

    private void CheckMembers(CheckMembers check, Action<ReplicaProblem?> respond) =>
        region.Deliver(IsCutOff ? SilenceMilliseconds : region.Random.Next(1, region.LatencyMax), () =>
        {
            var etcd = IsCutOff ? null : region.Sites.Values.OfType<EtcdSite>().FirstOrDefault();
            check.Result = [.. check.Urls.Select(url => etcd?.Check(url) ?? new MemberFinding(url, MemberState.Silent))];
            region.Deliver(region.Random.Next(0, region.LatencyMax), () => respond(null));
        });

    private void Carry(string url, SourceCall call, Action<ReplicaProblem?> respond)
    {
        var isWrite = call is SetSourceAlarm or CommandSource;
        var wait = call is ReadSourceKeys ? region.Sites.GetValueOrDefault(url)?.KeyReadMilliseconds ?? 0 : 0;
        region.Call(
            region.LatencyMax,
            isWrite,
            done => region.Deliver(wait, () => Arrive(IsCutOff ? null : region.Sites.GetValueOrDefault(url), done)),
            problem => respond(region.Random.Chance(region.LossRate) ? Region.NoResponse : problem));

        // The same request of a feeder that was frozen may arrive much later.
        if (isWrite && region.TimeoutRate > 0 && region.Random.Chance(0.3))
        {
            region.Deliver(region.Random.Next(0, 20_000), () => Serve(region.Sites.GetValueOrDefault(url), call, _ => { }));
        }

        // Every response names its cluster, which may have been replaced since the request.
        void Arrive(Site? site, Action<ReplicaProblem?> done) =>
            Serve(site, call, problem => done(problem ?? call.Target.Check(site!.Id, url)));
    }

    private void Serve(Site? site, SourceCall call, Action<ReplicaProblem?> respond)
    {
        switch (site)
        {
            case null or { IsUp: false } or { IsStopped: true }:
                respond(Region.NoResponse);
                break;
            case { Refusal: { } refusal }:
                respond(refusal);
                break;
            case EtcdSite { Store.Access.State.IsEnabled: true } when Login is null:
                respond(ReplicaProblem.LoginRequired("etcd: user name is empty"));
                break;
            case not null when call.Target.Check(site.Id, site.Name) is { } stranger:
                var (operation, kind) = Translate(new ProbeSource());
                site.Send(Login, operation, kind, it => respond(FindProblem(site.Name, it) ?? stranger));
                break;
            case not null when call is ReadSourceChanges read:
                watch!.Read(Login, changes => respond(changes is null ? Region.NoResponse : Set(read, changes)));
                break;
            case EtcdSite etcd when etcd.TryServe(call):
                respond(null);
                break;
            case EtcdSite etcd:
                etcd.Send(Login, Translate(call).Operation, RequestKind.LinearizableRead, it => respond(Complete(etcd, null, call, it)));
                break;
            case ClusterSite cluster when cluster.PickClient() is { } node:
                ServeAtCluster(cluster, node, call, respond);
                break;
            default:
                respond(Region.NoResponse);
                break;
        }
    }

    private void ServeAtCluster(ClusterSite cluster, ClientNode node, SourceCall call, Action<ReplicaProblem?> respond)
    {
        if (call is CheckWayBack check)
        {
            check.RestoresItself = node.Feeder.RestoresItself;
            var probe = new ProbeSource { Target = new(check.OwnUrls, own.Id, cluster.Id) };
            new SourceLink(region, cluster, node).Send(probe, problem => respond(Set(check, problem?.Detail ?? "")));
            return;
        }

        var (operation, kind) = Translate(call);
        node.Serve(Login, operation, kind, result => respond(Complete(cluster, node, call, result)));
    }

    private ReplicaProblem? Complete(Site source, ClientNode? node, SourceCall call, OperationResult? result)
    {
        watch = call is OpenSourceWatch open ? new SourceWatch(region, source, open.From) : watch;
        return (call, result) switch
        {
            (ProbeSource it, ReplicaResult known) => Set(it, node!.Feeder.Present(known, source.Name, it.Target.OwnId)),
            (ReadSourceRange it, RangeResult page) => Set(it, ToPage(source, it, page)),
            (ReadSourceKeys it, TransactionResult all) =>
                Set(it, new([.. all.Results.Cast<RangeResult>().SelectMany(page => page.KeyValues)], More: false)),
            (SourceCall<SourcePage> it, FailedResult { Error: StoreError.Compacted }) =>
                Set(it, new([], More: false) { IsCompacted = true }),
            (CountSourceKeys it, RangeResult all) => Set(it, all.Count),
            (ReadSourceLeases it, ReplicaResult known) => Set(it, known.Leases),
            (ReadUsersVersion it, AccessResult { State: var state }) => Set(it, ((ulong)state.Version, true)),
            (ReadSourceUsers it, AccessResult) when source.Store.Access is var all => Set(it, new(
                all.State with { TokenKey = region.DrawTokenKey() }, [.. all.Roles.Values.Reverse()], [.. all.Users.Values.Reverse()])),
            (ReadSourceQuotas it, QuotasResult all) => Set(it, [.. all.Quotas.Select(use => use.Quota)]),
            _ => FindProblem(source.Name, result),
        };
    }

    private SourcePage ToPage(Site source, ReadSourceRange read, RangeResult page)
    {
        // The comparison's pages do not shrink with the options, and never have this limit.
        var bytes = page.KeyValues.Sum(Entries.BytesOf);
        if (source is EtcdSite && read.Limit == region.Feeders.PageKeys && page.KeyValues.Count > SourcePager.CautiousKeys
            && bytes > 2 * region.Feeders.PageBytes)
        {
            throw new ViolationException("replica-harm", $"etcd builds a response of {bytes} bytes.");
        }

        return page.More && page.KeyValues.Sum(it => it.Value.Length + 90) > ResponseBytesMax
            ? new([], More: false) { IsTooLarge = true }
            : new(page.KeyValues, page.More) { Count = page.Count };
    }
}
