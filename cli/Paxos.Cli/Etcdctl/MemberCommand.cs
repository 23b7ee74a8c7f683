using System.CommandLine;
using System.Globalization;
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

    public static Command Create(CommandBinder binder) => new("member", "Shows and changes the members of the cluster.")
    {
        binder.Bind(new EtcdctlCommand("list", "Lists the members."), async (_, context, printer, cancellationToken) =>
        {
            var response = await ListAsync(context, cancellationToken);
            var rows = response.Members.Select(Row).ToArray();
            printer.Print(
                () => GoJson.FromMessage(response),
                () => Array.ForEach(rows, row => printer.Output.WriteLine(string.Join(", ", row))),
                fields => Add(fields, response),
                () => FramedTable.Write(printer.Output, Titles, rows));
        }),
        MemberChangeCommands.Add(binder),
        MemberChangeCommands.Remove(binder),
        MemberChangeCommands.Update(binder),
        MemberChangeCommands.Promote(binder),
    };

    public static Task<MemberListResponse> ListAsync(CommandContext context, CancellationToken cancellationToken) => context.CallAsync(
        Effect.None,
        (channel, options) => channel.Etcd.Members.MemberListAsync(new MemberListRequest { Linearizable = true }, options),
        cancellationToken);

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
            fields.Add("ID", member.ID);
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
