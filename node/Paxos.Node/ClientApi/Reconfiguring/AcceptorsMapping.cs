using Grpc.Core;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Node.Protos;
using Paxos.Node.Settings;

namespace Paxos.Node.ClientApi.Reconfiguring;

/// <summary>
/// Converts between the gRPC messages for acceptor membership (acceptors.proto) and the proposer's own, and validates requests. An
/// "expected" member has been added but has not joined yet; an epoch is a version of the acceptor set.
/// </summary>
internal static class AcceptorsMapping
{
    /// <summary>The trailer that names the rule by which a change was refused.</summary>
    public const string RuleTrailer = "paxos-rule";

    private const int UrlsMax = 8;

    /// <exception cref="RpcException">A field is invalid.</exception>
    public static AcceptorChangeRequest ToRequest(ChangeAcceptorsRequest request)
    {
        CheckCount(Math.Max(request.Names.Count, request.Replace.Count));
        foreach (var name in request.Names.Concat(request.Replace))
        {
            CheckName(name);
        }

        return new AcceptorChangeRequest(0, request.FromEpoch, [.. request.Names], [.. request.Replace], request.DryRun);
    }

    /// <exception cref="RpcException">A field is invalid.</exception>
    public static ExpectationRequest ToRequest(ExpectedMemberList list)
    {
        CheckCount(list.Members.Count);
        foreach (var member in list.Members)
        {
            if (member.Id == 0 || list.Members.Count(other => other.Id == member.Id) > 1 || !AreUrls(member.PeerUrls))
            {
                throw Invalid($"A member to be added needs a unique id above 0, and 1 to {UrlsMax} URLs such as http://host:7000. "
                    + $"Correct the member {member.Id:x}.");
            }

            if (member.Name.Length > 0)
            {
                CheckName(member.Name);
            }
        }

        return new ExpectationRequest(0, new ExpectMembers(
            list.Version, [.. list.Members.Select(it => new ExpectedMember(it.Id, [.. it.PeerUrls], it.AwaitsPromotion, it.Name))]));
    }

    /// <summary>Whether these can be the peer URLs of a member.</summary>
    public static bool AreUrls(IReadOnlyList<string> urls) => urls.Count is > 0 and <= UrlsMax && urls.All(url =>
        url.Length <= GossipLimits.AddressMax && url.Split("://") is ["http" or "https" or "unix", var address]
        && NamedEndpoint.IsAddress(address.TrimEnd('/')));

    public static AcceptorsState ToWire(AcceptorsReport report, string leader) => new()
    {
        Leader = leader,
        ClusterId = $"{report.Newest.ClusterId:x16}",
        Epoch = report.Newest.Epoch,
        Names = { report.Newest.Acceptors.Select(acceptor => acceptor.Name) },
        Phase = (AcceptorsPhase)report.Phase,
        WaitsFor = report.WaitsFor,
        Disks = { report.Disks.Select(ToWire) },
        Expected = new ExpectedMemberList { Version = report.Expected.Version, Members = { report.Expected.Members.Select(ToWire) } },
    };

    public static RpcException ToException(ChangeRefusal refusal) => new(
        new Status(refusal.Rule == ChangeRule.ValidNames ? StatusCode.InvalidArgument : StatusCode.FailedPrecondition, refusal.Sentence),
        new Metadata { { RuleTrailer, refusal.Rule.ToString() } });

    /// <summary>The rule by which a call was refused; null if it failed otherwise.</summary>
    public static ChangeRule? FindRule(RpcException failure) =>
        Enum.TryParse<ChangeRule>(failure.Trailers.GetValue(RuleTrailer), out var rule) ? rule : null;

    // Standing is the disk's membership state, such as joining. Answers is whether its acceptor responds.
    private static AcceptorDiskState ToWire(ReportedDisk disk) => new()
    {
        Name = disk.Name,
        DiskId = disk.Disk.ToString(),
        Standing = (AcceptorStanding)disk.Standing,
        Answers = disk.Answers,
        Needed = disk.IsNeeded,
    };

    private static ExpectedMemberEntry ToWire(ExpectedMember member) =>
        new() { Id = member.Id, PeerUrls = { member.PeerUrls }, AwaitsPromotion = member.AwaitsPromotion, Name = member.Name };

    private static void CheckCount(int count)
    {
        if (count > Configuration.AcceptorsMax)
        {
            throw Invalid($"A cluster has at most {Configuration.AcceptorsMax} acceptors, and this call names {count}. Name fewer.");
        }
    }

    private static void CheckName(string name)
    {
        if (!SettingRule.Name.IsValid(name))
        {
            var description = name.Length > GossipLimits.NameMax ? $"has {name.Length} characters" : $"is \"{name}\"";
            throw Invalid($"Each acceptor name in the request must be {SettingRule.Name.Requirement}. "
                + $"One {description}: give the node's --name.");
        }
    }

    private static RpcException Invalid(string message) => ToException(new ChangeRefusal(ChangeRule.ValidNames, message));
}
