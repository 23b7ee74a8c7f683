using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Verbs;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

internal static class WatchVerb
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan StableTime = TimeSpan.FromSeconds(5);

    // A node that is cut off learns of no change. With this header it ends the watch instead, as for etcdctl.
    private static readonly Metadata RequireLeader = new() { { "hasleader", "true" } };

    public static Command Create(VerbBinder binder)
    {
        var span = new KeyRangeArguments("watch", "Watches");
        var revision = TypedOptions.Number(
            "--rev", "The revision to start at; 0: only future changes.", 0, long.MaxValue, fallback: 0);
        var previous = new Option<bool>("--prev-kv") { Description = "Prints each key as it was before, too." };
        var progress = new Option<bool>("--progress-notify") { Description = "Requests periodic progress notifications." };
        var command = new EtcdctlCommand("watch", "Follows the changes of a key or a range of keys until Ctrl-C.", showsKeys: true)
        {
            revision, previous, progress,
        };
        span.AddTo(command);
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            var (key, end) = span.Parse(parsed);
            var request = new WatchCreateRequest
            {
                Key = key,
                RangeEnd = end,
                StartRevision = parsed.GetValue(revision),
                PrevKv = parsed.GetValue(previous),
                ProgressNotify = parsed.GetValue(progress),
            };
            await context.FollowAsync(token => FollowAsync(context, printer, request, token), cancellationToken);
        });
    }

    // After a failure the watch continues at the same or another endpoint from where it stopped. It fails only if it never began.
    private static async Task FollowAsync(
        CommandContext context, EtcdctlPrinter printer, WatchCreateRequest request, CancellationToken cancellationToken)
    {
        var hasBegun = false;
        var failures = 0;
        while (true)
        {
            var clock = Stopwatch.StartNew();
            try
            {
                await context.RunAsync(Effect.None, (channel, _) => ReadAsync(channel.Etcd.Watches), cancellationToken);
            }
            catch (CommandFailure failure) when (hasBegun && failure.ExitCode == PaxosctlExitCode.Unreachable)
            {
                // A single change of the endpoint is not worth a message. A watch that fails repeatedly is.
                failures = clock.Elapsed > StableTime ? 1 : failures + 1;
                if (failures == 2)
                {
                    context.WriteWarning($"{failure.Message} Still trying.");
                }

                await Task.Delay(PauseAfterFailure, cancellationToken);
            }
        }

        async Task<bool> ReadAsync(Watch.WatchClient watches)
        {
            using var call = watches.Watch(RequireLeader, cancellationToken: cancellationToken);
            await call.RequestStream.WriteAsync(new WatchRequest { CreateRequest = request }, cancellationToken);
            while (await call.ResponseStream.MoveNext(cancellationToken))
            {
                var response = call.ResponseStream.Current;
                hasBegun = true;
                OnResponse(printer, response);
                request.StartRevision = response.Events.Count > 0 ? response.Events[^1].Kv.ModRevision + 1
                    : request.StartRevision > 0 ? request.StartRevision
                    : response.Header.Revision + 1;
            }

            throw new RpcException(new Status(StatusCode.Unavailable, "the watch ended"));
        }
    }

    private static void OnResponse(EtcdctlPrinter printer, WatchResponse response)
    {
        if (response.Canceled)
        {
            var reason = response.CompactRevision == 0 ? response.CancelReason : "etcdserver: mvcc: required revision has been compacted";
            printer.Output.WriteLine($"watch was canceled ({reason})");
            throw new EtcdctlFailure(EtcdctlExitCode.Interrupted, "watch is canceled by the server");
        }

        if (response.Events.Count > 0)
        {
            printer.Print(() => ToJson(response), () => Write(printer, response), fields => Add(fields, response));
        }
        else if (!response.Created)
        {
            printer.Output.WriteLine($"progress notify: {response.Header.Revision}");
            printer.Output.Flush();
        }
    }

    private static JsonObject ToJson(WatchResponse response) => new()
    {
        ["Header"] = GoJson.FromMessage(response.Header),
        ["Events"] = new JsonArray([.. response.Events.Select(GoJson.FromMessage)]),
        ["CompactRevision"] = response.CompactRevision,
        ["Canceled"] = response.Canceled,
        ["Created"] = response.Created,
    };

    private static void Write(EtcdctlPrinter printer, WatchResponse response)
    {
        foreach (var change in response.Events)
        {
            printer.Output.WriteLine(NameOf(change));
            KeyResponseOutput.WritePairs(printer, [change.PrevKv, change.Kv]);
        }
    }

    private static void Add(FieldsText fields, WatchResponse response)
    {
        fields.AddHeader(response.Header);
        foreach (var change in response.Events)
        {
            fields.Add("Type", NameOf(change));
            fields.AddPairs([change.PrevKv], "Prev");
            fields.AddPairs([change.Kv]);
        }
    }

    private static string NameOf(Event change) => change.Type == Event.Types.EventType.Put ? "PUT" : "DELETE";
}
