using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Locking;

/// <summary><c>elect</c>: campaigns in or observes an election, as in etcdctl.</summary>
internal static class ElectCommand
{
    public static Command Create(CommandBinder binder)
    {
        var name = Operand.Create("NAME", "The election.");
        var proposal = Operand.Create("VALUE", "The proposal, which observers see while this candidate leads.");
        var listen = new Option<bool>("--listen", "-l") { Description = "Only observes: prints each leader's key and proposal." };
        var command = new EtcdctlCommand("elect", "Campaigns in an election and leads until Ctrl-C, or observes it.", showsKeys: true)
        {
            name, proposal, listen,
        };
        return binder.Bind(command, (parsed, context, printer, cancellationToken) =>
        {
            var election = parsed.GetValue(name)
                ?? throw EtcdctlFailure.BadArguments("elect takes one election name argument and an optional proposal argument");
            return (parsed.GetValue(proposal), parsed.GetValue(listen)) switch
            {
                (null, true) => context.FollowAsync(token => ObserveAsync(context, printer, election, token), cancellationToken),
                (null, false) => throw EtcdctlFailure.BadArguments("no proposal argument but -l not set"),
                (_, true) => throw EtcdctlFailure.BadArguments("proposal given but -l is set"),
                ({ } value, false) => new Contender(context, election, Contender.DefaultLeaseSeconds)
                    .HoldUntilInterruptedAsync(ByteText.Encode(value), printer, cancellationToken),
            };
        });
    }

    private static async Task ObserveAsync(CommandContext context, EtcdctlPrinter printer, string name, CancellationToken cancellationToken)
    {
        printer.Reject(OutputFormat.Table);
        var leaderQuery = Contender.FirstByAge(name, RangeRequest.Types.SortOrder.Ascend);
        KeyValue? leader = null;
        for (var found = await ReadAsync(); ; found = await context.RetryAsync(ReadAsync, cancellationToken))
        {
            SetLeader(found.Header, found.Kvs.FirstOrDefault());
            var request = new WatchCreateRequest
            {
                Key = leaderQuery.Key,
                RangeEnd = leaderQuery.RangeEnd,
                StartRevision = found.Header.Revision + 1,
            };
            await Contender.WatchAsync(context, request, FollowLeader, cancellationToken);
        }

        Task<RangeResponse> ReadAsync() =>
            context.CallAsync(Effect.None, (channel, options) => channel.Etcd.Keys.RangeAsync(leaderQuery, options), cancellationToken);

        bool FollowLeader(WatchResponse response)
        {
            foreach (var change in response.Events.Where(change => leader is null || leader.Key == change.Kv.Key))
            {
                if (change.Type == Event.Types.EventType.Delete)
                {
                    return false;
                }

                SetLeader(response.Header, change.Kv);
            }

            return true;
        }

        void SetLeader(ResponseHeader header, KeyValue? next)
        {
            if (next is not null && !next.Equals(leader))
            {
                KeyResponseOutput.Print(printer, new RangeResponse { Header = header, Kvs = { next } });
            }

            leader = next;
        }
    }
}
