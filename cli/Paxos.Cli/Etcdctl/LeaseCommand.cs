using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>lease</c> and its subcommands, as in etcdctl.</summary>
internal static class LeaseCommand
{
    public static Command Create(CommandBinder binder) => new("lease", "Grants, renews and revokes leases.")
    {
        Grant(binder), Revoke(binder), TimeToLive(binder), LeaseKeepAlive.Create(binder), List(binder),
    };

    /// <summary>Prints a lease as etcdctl does: its JSON has the header's fields beside the others, and its protobuf only those.</summary>
    public static void PrintFlat(
        EtcdctlPrinter printer, ResponseHeader header, (string Name, JsonNode? Value)[] json, Action simple, Action<FieldsText> fields)
    {
        var document = GoJson.FromMessage(header);
        foreach (var (name, value) in json)
        {
            document[name] = value;
        }

        printer.Print(() => document, simple, fields, message: header);
    }

    private static Command Grant(CommandBinder binder)
    {
        var ttl = Operand.Create("TTL", "The time to live, in seconds.");
        return binder.Bind(new EtcdctlCommand("grant", "Grants a lease.") { ttl }, async (parsed, context, printer, cancellationToken) =>
        {
            var text = parsed.GetValue(ttl) ?? throw EtcdctlFailure.BadArguments("lease grant command needs TTL argument");
            var request = long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var seconds)
                ? new LeaseGrantRequest { TTL = seconds }
                : throw EtcdctlFailure.BadArguments($"bad TTL: it must be a whole number of seconds, and is '{text}'");
            var response = await context.CallAsync(
                Effect.Changes, (channel, options) => channel.Etcd.Leases.LeaseGrantAsync(request, options), cancellationToken);
            PrintFlat(
                printer,
                response.Header,
                [("ID", response.ID), ("TTL", response.TTL), ("Error", response.Error)],
                () => printer.Output.WriteLine($"lease {LeaseId.Format(response.ID)} granted with TTL({response.TTL}s)"),
                fields => fields.AddLease(response.Header, response.ID, response.TTL));
        });
    }

    private static Command Revoke(CommandBinder binder)
    {
        var id = LeaseId.Argument();
        return binder.Bind(
            new EtcdctlCommand("revoke", "Revokes a lease; its keys are deleted.") { id },
            async (parsed, context, printer, cancellationToken) =>
            {
                var request = new LeaseRevokeRequest
                {
                    ID = LeaseId.Parse(parsed.GetValue(id) ?? throw EtcdctlFailure.BadArguments("lease revoke command needs 1 argument")),
                };
                var response = await context.CallAsync(
                    Effect.Changes, (channel, options) => channel.Etcd.Leases.LeaseRevokeAsync(request, options), cancellationToken);
                printer.Print(
                    response,
                    () => printer.Output.WriteLine($"lease {LeaseId.Format(request.ID)} revoked"),
                    fields => fields.AddHeader(response.Header));
            });
    }

    private static Command TimeToLive(CommandBinder binder)
    {
        var id = LeaseId.Argument();
        var keys = new Option<bool>("--keys") { Description = "Lists the keys attached to the lease." };
        return binder.Bind(
            new EtcdctlCommand("timetolive", "Shows the remaining time to live of a lease.") { id, keys },
            async (parsed, context, printer, cancellationToken) =>
            {
                var request = new LeaseTimeToLiveRequest
                {
                    ID = LeaseId.Parse(
                        parsed.GetValue(id) ?? throw EtcdctlFailure.BadArguments("lease timetolive command needs lease ID as argument")),
                    Keys = parsed.GetValue(keys),
                };
                var response = await context.CallAsync(
                    Effect.None, (channel, options) => channel.Etcd.Leases.LeaseTimeToLiveAsync(request, options), cancellationToken);
                Print(printer, response, request.Keys);
            });
    }

    private static void Print(EtcdctlPrinter printer, LeaseTimeToLiveResponse response, bool withKeys) => PrintFlat(
        printer,
        response.Header,
        [
            ("id", response.ID), ("ttl", response.TTL), ("granted-ttl", response.GrantedTTL),
            ("keys", response.Keys.Count == 0 ? null : new JsonArray([.. response.Keys.Select(key => (JsonNode)key.ToBase64())])),
        ],
        () =>
        {
            printer.Output.Write(response.GrantedTTL == 0
                ? $"lease {LeaseId.Format(response.ID)} already expired"
                : $"lease {LeaseId.Format(response.ID)} granted with TTL({response.GrantedTTL}s), remaining({response.TTL}s)");
            var keys = withKeys && response.GrantedTTL > 0 ? $", attached keys([{string.Join(' ', response.Keys.Select(TextOf))}])" : "";
            printer.WriteRaw(ByteText.Encode(keys).Span);
        },
        fields =>
        {
            fields.AddLease(response.Header, response.ID, response.TTL);
            fields.Add("GrantedTTL", response.GrantedTTL);
            foreach (var key in response.Keys)
            {
                fields.AddText("Key", key);
            }
        });

    private static string TextOf(ByteString key) => ByteText.Decode(key.Span);

    private static Command List(CommandBinder binder) => binder.Bind(
        new EtcdctlCommand("list", "Lists all leases."),
        async (_, context, printer, cancellationToken) =>
        {
            var response = await context.CallAsync(
                Effect.None,
                (channel, options) => channel.Etcd.Leases.LeaseLeasesAsync(new LeaseLeasesRequest(), options),
                cancellationToken);
            PrintFlat(
                printer,
                response.Header,
                [("leases", new JsonArray([.. response.Leases.Select(lease => new JsonObject { ["id"] = lease.ID })]))],
                () =>
                {
                    printer.Output.WriteLine($"found {response.Leases.Count} leases");
                    foreach (var lease in response.Leases)
                    {
                        printer.Output.WriteLine(LeaseId.Format(lease.ID));
                    }
                },
                fields =>
                {
                    fields.AddHeader(response.Header);
                    foreach (var lease in response.Leases)
                    {
                        fields.AddLeaseId("ID", lease.ID);
                    }
                });
        });
}
