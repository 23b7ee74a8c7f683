using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>etcd's service Cluster. Its members are the client nodes, which join and leave by gossip and not by this service.</summary>
internal sealed class ClusterService(EtcdStore store) : Cluster.ClusterBase
{
    public override async Task<MemberListResponse> MemberList(MemberListRequest request, ServerCallContext context)
    {
        if (request.Linearizable)
        {
            // This read fails at a node that is cut off from the others and may have an old list.
            await store.RunAsync<FiguresResult>(new FiguresOperation(), RequestKind.LinearizableRead, "members", context);
        }

        var cluster = store.Cluster;
        return new MemberListResponse { Header = cluster.HeaderAt(revision: 0), Members = { cluster.Members } };
    }

    public override Task<MemberAddResponse> MemberAdd(MemberAddRequest request, ServerCallContext context) =>
        throw new RpcException(
            request.PeerURLs.Count > 0 && request.PeerURLs.All(IsAddress) ? EtcdStatus.MembersFixed : EtcdStatus.MemberBadUrls);

    public override Task<MemberRemoveResponse> MemberRemove(MemberRemoveRequest request, ServerCallContext context) =>
        throw Rejection(request.ID);

    public override Task<MemberUpdateResponse> MemberUpdate(MemberUpdateRequest request, ServerCallContext context) =>
        throw Rejection(request.ID);

    public override Task<MemberPromoteResponse> MemberPromote(MemberPromoteRequest request, ServerCallContext context) =>
        throw new RpcException(HasMember(request.ID) ? EtcdStatus.MemberNotLearner : EtcdStatus.MemberNotFound);

    private static bool IsAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri) && uri.Scheme is "http" or "https" && uri.PathAndQuery == "/";

    private bool HasMember(ulong id) => store.Cluster.Members.Any(member => member.ID == id);

    private RpcException Rejection(ulong id) => new(HasMember(id) ? EtcdStatus.MembersFixed : EtcdStatus.MemberNotFound);
}
