using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>member</c> and its subcommands, as in etcdctl.</summary>
internal static class MemberCommand
{
    private static readonly string[] Titles = ["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"];
    private static readonly string[] IdFields = ["cluster_id", "member_id", "ID"];

    public static Command Create(CommandBinder binder) => new("member", "Shows and changes the members of the cluster.")
    {
        List(binder),
        MemberChangeCommands.Add(binder),
        MemberChangeCommands.Remove(binder),
        MemberChangeCommands.Update(binder),
        MemberChangeCommands.Promote(binder),
    };

    public static Task<MemberListResponse> ListAsync(CommandContext context, CancellationToken cancellationToken) =>
        ListAsync(context, new() { Linearizable = true }, cancellationToken);

    /// <summary>The JSON of a response with members. With <c>--hex</c>, ids are texts that the other commands take.</summary>
    public static JsonObject ToJson(EtcdctlPrinter printer, IMessage response)
    {
        var document = GoJson.FromMessage(response);
        JsonNode?[] owners = printer.InHexadecimal ? [document["header"], document["member"], .. document["members"]?.AsArray() ?? []] : [];
        foreach (var owner in owners.OfType<JsonObject>())
        {
            foreach (var name in IdFields.Where(owner.ContainsKey))
            {
                owner[name] = $"{(ulong)owner[name]!:x}";
            }
        }

        return document;
    }

    private static Command List(CommandBinder binder)
    {
        var consistency = new ConsistencyOption();
        var command = new EtcdctlCommand("list", "Lists the members.") { consistency };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var response = await ListAsync(context, new() { Linearizable = !consistency.IsSerializable(parsed) }, cancellationToken);
            var rows = response.Members.Select(Row).ToArray();
            printer.Print(
                () => ToJson(printer, response),
                () => Array.ForEach(rows, row => printer.Output.WriteLine(string.Join(", ", row))),
                fields => Add(fields, response),
                () => FramedTable.Write(printer.Output, Titles, rows),
                response);
        });
    }

    private static Task<MemberListResponse> ListAsync(CommandContext context, MemberListRequest request, CancellationToken token) =>
        context.CallAsync(Effect.None, (channel, options) => channel.Etcd.Members.MemberListAsync(request, options), token);

    private static string[] Row(Member member) =>
    [
        member.ID.ToString("x", CultureInfo.InvariantCulture),
        member.Name.Length == 0 ? "unstarted" : "started",
        member.Name,
        string.Join(',', member.PeerURLs),
        string.Join(',', member.ClientURLs),
        GoText.Boolean(member.IsLearner),
    ];

    private static void Add(FieldsText fields, MemberListResponse response)
    {
        fields.AddHeader(response.Header);
        foreach (var member in response.Members)
        {
            fields.AddId("ID", member.ID);
            fields.AddText("Name", member.Name);
            foreach (var url in member.PeerURLs)
            {
                fields.AddText("PeerURL", url);
            }

            foreach (var url in member.ClientURLs)
            {
                fields.AddText("ClientURL", url);
            }

            fields.Add("IsLearner", member.IsLearner);
            fields.EndItem();
        }
    }
}
