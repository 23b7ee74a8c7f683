using System.CommandLine;
using System.Globalization;
using System.Text;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary>
/// <c>member add|remove|update|promote</c>, as in etcdctl. The members that they change are the acceptors, this store's voting nodes.
/// <c>--learner</c> has etcd's meaning, a member that does not vote yet, and is unrelated to the Paxos role of that name.
/// </summary>
internal static class MemberChangeCommands
{
    public static Command Add(CommandBinder binder)
    {
        var name = Operand.Create("NAME", "The new member's name.");
        var urls = PeerUrls();
        var learner = new Option<bool>("--learner") { Description = "Adds the member as a non-voter, until 'member promote'." };
        var command = new EtcdctlCommand("add", "Adds a member; an acceptor started at its address with an empty data folder then joins.")
        {
            name, urls, learner,
        };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var memberName = parsed.GetValue(name) ?? throw EtcdctlFailure.BadArguments("member name not provided");
            var request = new MemberAddRequest { PeerURLs = { ParseUrls(parsed.GetValue(urls)) }, IsLearner = parsed.GetValue(learner) };
            CheckFormat(printer);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Members.MemberAddAsync(request, options), cancellationToken);
            Print(printer, response, response.Header, response.Member.ID, request.IsLearner ? "added as learner to" : "added to");
            if (printer.Format == OutputFormat.Simple)
            {
                WriteVariables(printer.Output, memberName, response);
            }
        });
    }

    public static Command Remove(CommandBinder binder)
    {
        var id = Id();
        var command = new EtcdctlCommand("remove", "Removes an acceptor, or a member that has not started.") { id };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = new MemberRemoveRequest { ID = ParseId(parsed.GetValue(id)) };
            CheckFormat(printer);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Members.MemberRemoveAsync(request, options), cancellationToken);
            Print(printer, response, response.Header, request.ID, "removed from");
        });
    }

    public static Command Update(CommandBinder binder)
    {
        var id = Id();
        var urls = PeerUrls();
        var command = new EtcdctlCommand("update", "Changes the address at which the other members reach a member.") { id, urls };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = new MemberUpdateRequest { ID = ParseId(parsed.GetValue(id)), PeerURLs = { ParseUrls(parsed.GetValue(urls)) } };
            CheckFormat(printer);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Members.MemberUpdateAsync(request, options), cancellationToken);
            Print(printer, response, response.Header, request.ID, "updated in");
        });
    }

    public static Command Promote(CommandBinder binder)
    {
        var id = Id();
        var command = new EtcdctlCommand("promote", "Makes a member that was added with --learner a voter.") { id };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var request = new MemberPromoteRequest { ID = ParseId(parsed.GetValue(id)) };
            CheckFormat(printer);
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Members.MemberPromoteAsync(request, options), cancellationToken);
            Print(printer, response, response.Header, request.ID, "promoted in");
        });
    }

    public static Argument<string?> Id() => Operand.Create("ID", "The member, in hexadecimal, as 'member list' shows it.");

    private static Option<string?> PeerUrls() =>
        new("--peer-urls") { Description = "The member's peer address, such as http://10.0.0.4:7000.", HelpName = "URL,…" };

    public static ulong ParseId(string? text)
    {
        if (text is null)
        {
            throw EtcdctlFailure.BadArguments("member ID is not provided");
        }

        if (ulong.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id))
        {
            return id;
        }

        throw EtcdctlFailure.BadArguments($"bad member ID arg \"{text}\", expecting ID in Hex; 'paxosctl member list' shows it");
    }

    private static string[] ParseUrls(string? text) => string.IsNullOrEmpty(text)
        ? throw EtcdctlFailure.BadArguments("member peer urls not provided; give --peer-urls=http://HOST:PORT")
        : text.Split(',');

    // Check the output format first. etcdctl rejects it only after it has changed the membership.
    private static void CheckFormat(EtcdctlPrinter printer) => printer.Reject(OutputFormat.Table, OutputFormat.Fields);

    private static void Print(EtcdctlPrinter printer, IMessage response, ResponseHeader header, ulong id, string action) =>
        printer.Print(
            () => MemberCommand.ToJson(printer, response),
            () => printer.Output.WriteLine($"Member {id,16:x} {action} cluster {header.ClusterId,16:x}"),
            _ => { },
            message: response);

    private static void WriteVariables(TextWriter output, string name, MemberAddResponse response)
    {
        var cluster = response.Members.SelectMany(
            member => member.PeerURLs.Select(url => $"{(member.ID == response.Member.ID ? name : member.Name)}={url}"));
        output.WriteLine();
        Write("NAME", name);
        Write("INITIAL_CLUSTER", string.Join(',', cluster));
        Write("INITIAL_ADVERTISE_PEER_URLS", string.Join(',', response.Member.PeerURLs));
        Write("INITIAL_CLUSTER_STATE", "existing");

        void Write(string variable, string value) => output.WriteLine($"ETCD_{variable}={GoText.Quote(Encoding.UTF8.GetBytes(value))}");
    }
}
