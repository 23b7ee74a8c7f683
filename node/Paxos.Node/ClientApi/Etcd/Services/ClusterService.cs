using Grpc.Core;
using Paxos.Node.ClientApi.Reconfiguring;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Network;
using Paxos.Node.Protos;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// etcd's Cluster service, which adds and removes acceptors. An added member is only "expected" (added but not yet joined) until an
/// acceptor with an empty disk responds at its address, so one that never starts counts in no quorum. In an <c>AcceptorsState</c>,
/// <c>Names</c> lists the voting acceptors.
/// </summary>
internal sealed class ClusterService(
    EtcdStore store,
    MemberChanges changes,
    MemberAttributes attributes,
    MemberAddresses addresses,
    NodeOptions options,
    IHostApplicationLifetime lifetime) : Cluster.ClusterBase
{
    private SharedRead<IReadOnlyList<Member>>? currentMembers;

    private ResponseHeader Header => store.HeaderAt(revision: 0);

    // Asking the leader and the other members costs several times as much as the rest of a call.
    private SharedRead<IReadOnlyList<Member>> CurrentMembers => LazyInitializer.EnsureInitialized(ref currentMembers, () => new(async () =>
    {
        await changes.RefreshAsync(lifetime.ApplicationStopped);
        return await ListAsync();
    }));

    public override async Task<MemberListResponse> MemberList(MemberListRequest request, ServerCallContext context)
    {
        if (request.Linearizable)
        {
            // The result is unused: the read only makes the call fail on a partitioned node, whose member list may be stale.
            var read = new StatisticsOperation();
            await (options.ListsMembersToAnybody
                ? store.RunAsync<StatisticsResult>(Credentials.Node, read, RequestKind.LinearizableRead, context.CancellationToken)
                : store.RunAsync<StatisticsResult>(read, RequestKind.LinearizableRead, "members", context));
        }

        var members = await (request.Linearizable ? CurrentMembers.ReadAsync(context.CancellationToken) : ListAsync());
        return new MemberListResponse { Header = Header, Members = { members } };
    }

    public override async Task<MemberAddResponse> MemberAdd(MemberAddRequest request, ServerCallContext context)
    {
        var id = (ulong)Random.Shared.NextInt64(1, long.MaxValue);
        await CheckUrlsAsync(id, request.PeerURLs, context);
        var added = new ExpectedMemberEntry { Id = id, PeerUrls = { request.PeerURLs }, AwaitsPromotion = request.IsLearner };
        await RunAsync(state => FindExpected(state, id) is null ? SetExpectedAsync(state, added, context) : null, context);

        // As in etcd the new member has no name yet, even if its process runs already.
        var member = new Member { ID = id, PeerURLs = { request.PeerURLs }, IsLearner = request.IsLearner };
        return new MemberAddResponse { Header = Header, Member = member, Members = { await ListAsync() } };
    }

    public override async Task<MemberRemoveResponse> MemberRemove(MemberRemoveRequest request, ServerCallContext context)
    {
        var name = (await FindAsync(request.ID, context)).Name;
        await RunAsync(
            state =>
            {
                var expected = FindExpected(state, request.ID);
                var nameToRemove = expected?.Name ?? name;
                if (state.Names is [var onlyVoter] && onlyVoter == nameToRemove)
                {
                    throw new RpcException(EtcdStatus.NotEnoughStartedMembers);
                }

                if (state.Names.Contains(nameToRemove))
                {
                    return changes.ChangeAsync(state, state.Names.Except([nameToRemove]), context);
                }

                if (expected is not null)
                {
                    return changes.ExpectAsync(state, state.Expected.Members.Except([expected]), context);
                }

                return null;
            },
            context);
        return store.Cluster.Members.Any(member => member.ID == request.ID)
            ? throw new RpcException(EtcdStatus.MemberWithoutVote)
            : new MemberRemoveResponse { Header = Header, Members = { await ListAsync() } };
    }

    public override async Task<MemberUpdateResponse> MemberUpdate(MemberUpdateRequest request, ServerCallContext context)
    {
        var name = (await FindAsync(request.ID, context)).Name;
        await CheckUrlsAsync(request.ID, request.PeerURLs, context);
        await RunAsync(
            state => FindUpdate(state, request, name) is { } entry ? SetExpectedAsync(state, entry, context) : null, context);
        await (name.Length > 0 ? addresses.OnUpdatedAsync(name, request.PeerURLs[0]) : Task.CompletedTask);
        return new MemberUpdateResponse { Header = Header, Members = { await ListAsync() } };
    }

    public override async Task<MemberPromoteResponse> MemberPromote(MemberPromoteRequest request, ServerCallContext context)
    {
        if (!(await FindAsync(request.ID, context)).IsLearner)
        {
            throw new RpcException(EtcdStatus.MemberNotLearner);
        }

        await RunAsync(
            state => FindExpected(state, request.ID)?.Name switch
            {
                null => throw new RpcException(EtcdStatus.MemberNotFound),
                "" => throw new RpcException(EtcdStatus.LearnerNotReady),
                var name => state.Names.Contains(name) ? null : changes.ChangeAsync(state, [.. state.Names, name], context),
            },
            context);
        return new MemberPromoteResponse { Header = Header, Members = { await ListAsync() } };
    }

    private static ExpectedMemberEntry? FindExpected(AcceptorsState state, ulong id) =>
        state.Expected.Members.FirstOrDefault(member => member.Id == id);

    private static bool ShareAddress(IEnumerable<string> urls, IEnumerable<string> others) =>
        urls.Select(MemberAddresses.AddressOf).Intersect(others.Select(MemberAddresses.AddressOf), StringComparer.OrdinalIgnoreCase).Any();

    // The entry that the log should have; null if it has it. A first member has none until its first update, and keeps its id in it.
    private static ExpectedMemberEntry? FindUpdate(AcceptorsState state, MemberUpdateRequest request, string name)
    {
        var expected = FindExpected(state, request.ID);
        var isVoter = state.Names.Contains(expected?.Name ?? name);
        if (expected is null && !isVoter)
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition,
                $"etcdserver: only members that vote are moved by this call, and {name} does not: restart it with its new address"));
        }

        // A member without a vote is recognized anew at its new address, so it loses its name until then.
        return expected?.PeerUrls.Equals(request.PeerURLs) == true ? null : new ExpectedMemberEntry
        {
            Id = request.ID,
            PeerUrls = { request.PeerURLs },
            AwaitsPromotion = expected?.AwaitsPromotion == true,
            Name = isVoter ? expected?.Name ?? name : "",
        };
    }

    private async Task<IReadOnlyList<Member>> ListAsync()
    {
        var members = store.Cluster.Members;
        addresses.Follow();
        var described = await attributes.DescribeAsync(members);
        foreach (var (member, description) in members.Zip(described))
        {
            if (addresses.FindUrls(member.Name) is [_, ..] urls)
            {
                description.PeerURLs.Clear();
                description.PeerURLs.AddRange(urls);
            }
        }

        return described;
    }

    // The addresses are compared again, because another call may have added one since this node's list was read.
    private Task SetExpectedAsync(AcceptorsState state, ExpectedMemberEntry entry, ServerCallContext context)
    {
        var others = state.Expected.Members.Where(member => member.Id != entry.Id).ToArray();
        return others.Any(other => !state.Names.Contains(other.Name) && ShareAddress(other.PeerUrls, entry.PeerUrls))
            ? throw new RpcException(EtcdStatus.PeerUrlsExist)
            : changes.ExpectAsync(state, [.. others, entry], context);
    }

    private async Task<Member> FindAsync(ulong id, ServerCallContext context)
    {
        await changes.RefreshAsync(context.CancellationToken);
        return store.Cluster.Members.FirstOrDefault(member => member.ID == id) ?? throw new RpcException(EtcdStatus.MemberNotFound);
    }

    private async Task CheckUrlsAsync(ulong id, IReadOnlyList<string> urls, ServerCallContext context)
    {
        if (!AcceptorsMapping.AreUrls(urls))
        {
            throw new RpcException(EtcdStatus.MemberBadUrls);
        }

        await changes.RefreshAsync(context.CancellationToken);
        if ((await ListAsync()).Any(member => member.ID != id && ShareAddress(member.PeerURLs, urls)))
        {
            throw new RpcException(EtcdStatus.PeerUrlsExist);
        }
    }

    private async Task RunAsync(Func<AcceptorsState, Task?> step, ServerCallContext context)
    {
        try
        {
            await changes.RunAsync(step, context);
        }
        catch (RpcException failure) when (EtcdStatus.FromRule(AcceptorsMapping.FindRule(failure)) is { } etcdStatus)
        {
            // etcd's clients recognise errors by their text, so the leader's detailed reason goes into a trailer.
            failure.Trailers.Add(GrpcHeaders.RefusalTrailer, failure.Status.Detail);
            throw new RpcException(etcdStatus, failure.Trailers);
        }
    }
}
