using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>alarm list|disarm</c>, as in etcdctl.</summary>
internal static class AlarmCommand
{
    public static Command Create(CommandBinder binder) => new(
        "alarm", "Lists and disarms alarms. A store over its quota raises NOSPACE and rejects writes.")
    {
        binder.Bind(Subcommand("list", "Lists the alarms."), async (_, context, printer, cancellationToken) =>
            Print(printer, await CallAsync(context, Effect.None, new AlarmRequest(), cancellationToken))),
        binder.Bind(
            Subcommand("disarm", "Disarms all alarms. An alarm is raised again if its cause remains."),
            async (_, context, printer, cancellationToken) =>
            {
                printer.Reject(OutputFormat.Table);
                Print(printer, await DisarmAsync(context, cancellationToken));
            }),
    };

    private static EtcdctlCommand Subcommand(string name, string description) =>
        new(name, description, showsKeys: true) { Hexadecimal = { Description = "Prints ids in hexadecimal, with -w fields." } };

    // etcd disarms one alarm per request, so the client lists the alarms and disarms each.
    private static async Task<AlarmResponse> DisarmAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var disarmed = new AlarmResponse();
        var raised = await CallAsync(context, Effect.None, new AlarmRequest(), cancellationToken);
        foreach (var alarm in raised.Alarms)
        {
            var request = new AlarmRequest
            {
                Action = AlarmRequest.Types.AlarmAction.Deactivate,
                MemberID = alarm.MemberID,
                Alarm = alarm.Alarm,
            };
            disarmed.Alarms.Add((await CallAsync(context, Effect.Changes, request, cancellationToken)).Alarms);
        }

        return disarmed;
    }

    private static Task<AlarmResponse> CallAsync(
        CommandContext context, Effect effect, AlarmRequest request, CancellationToken cancellationToken) =>
        context.CallAsync(effect, (channel, options) => channel.Etcd.Maintenance.AlarmAsync(request, options), cancellationToken);

    private static void Print(EtcdctlPrinter printer, AlarmResponse response) => printer.Print(
        response,
        () =>
        {
            foreach (var alarm in response.Alarms)
            {
                printer.Output.WriteLine($"memberID:{alarm.MemberID} alarm:{NameOf(alarm)} ");
            }
        },
        fields =>
        {
            fields.AddHeader(response.Header);
            foreach (var alarm in response.Alarms)
            {
                fields.AddId("MemberID", alarm.MemberID);
                fields.Add("AlarmType", NameOf(alarm));
                fields.EndItem();
            }
        });

    private static string NameOf(AlarmMember alarm) => alarm.Alarm.ToString().ToUpperInvariant();
}
