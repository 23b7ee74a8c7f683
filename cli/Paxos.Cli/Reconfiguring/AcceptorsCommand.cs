using System.CommandLine;
using Paxos.Administration.Reconfiguring;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Deployment;
using Paxos.Node.Protos;

namespace Paxos.Cli.Reconfiguring;

/// <summary>
/// <c>acceptors [replace|add|remove|set]</c>: shows or changes the acceptor membership. Each change creates the next epoch (configuration
/// number). A blank disk is an empty data folder.
/// </summary>
internal sealed class AcceptorsCommand(CommandBinder binder)
{
    private static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(60);

    private readonly Option<TimeSpan?> wait = TypedOptions.DurationOrZero(
        "--wait", "How long to wait until the new acceptors can elect a leader; 0: only until the change is decided. [default: 60s]");

    private readonly Option<bool> waitComplete = new("--wait-complete")
    {
        Description = "Waits until the change is complete: former disks can be deleted, and another change can start.",
        Recursive = true,
    };

    private delegate ChangeAcceptorsRequest RequestBuilder(AcceptorsState state, IReadOnlyList<string> names);

    public static Command Create(CommandBinder binder) => new AcceptorsCommand(binder).Create();

    private Command Create()
    {
        wait.Recursive = true;
        var command = new Command("acceptors", "Shows the acceptors and their disks, or changes them online.")
        {
            wait,
            waitComplete,
            CreateChange("replace", "Readmits acceptors that lost their data and now run with an empty folder.", ChangeRequests.Replace),
            CreateChange("add", "Adds acceptors that run with an empty data folder and --join-only.", ChangeRequests.Add),
            CreateChange("remove", "Removes acceptors, whether they run or not.", ChangeRequests.Remove),
            CreateChange("set", "Sets the complete list of acceptors, adding and removing in one change.", ChangeRequests.Set),
        };
        return binder.Bind(command, ShowAsync);
    }

    private async Task ShowAsync(ParseResult parsed, CommandContext context, CancellationToken cancellationToken)
    {
        var acceptors = new AcceptorsConnection(context.Connection, context.Environment);
        var state = await acceptors.ReadAsync(LeaderTimeout(parsed, context), cancellationToken);
        if (parsed.GetValue(waitComplete) || parsed.GetValue(wait) is not null)
        {
            state = await WaitAsync(parsed, acceptors, state, cancellationToken);
        }

        context.Printer.Print(AcceptorsOutput.ToJson(state), output => AcceptorsOutput.Write(output, state));
    }

    private Command CreateChange(string commandName, string description, RequestBuilder buildRequest)
    {
        var nameArgument = new Argument<string[]>("NAME") { Description = "Names of acceptors, separated by spaces or commas." };
        var dryRun = new Option<bool>("--dry-run") { Description = "Only says whether the change would be refused, and why." };
        return binder.Bind(new Command(commandName, description) { nameArgument, dryRun }, async (parsed, context, cancellationToken) =>
        {
            var names = ChangeRequests.ParseNames(commandName, parsed.GetValue(nameArgument) ?? []);
            var acceptors = new AcceptorsConnection(context.Connection, context.Environment);
            var before = await acceptors.ReadAsync(LeaderTimeout(parsed, context), cancellationToken);
            var request = buildRequest(before, names);
            request.DryRun = parsed.GetValue(dryRun);
            var decided = await acceptors.ChangeAsync(before, request, LeaderTimeout(parsed, context), cancellationToken);
            foreach (var warning in AcceptorsOutput.Warnings(request.Names.Count))
            {
                context.WriteWarning(warning);
            }

            if (request.DryRun)
            {
                PrintDryRun(context, before, request);
                return;
            }

            var after = await WaitAsync(parsed, acceptors, decided, cancellationToken);
            context.Printer.Print(AcceptorsOutput.ToJson(after), output => AcceptorsOutput.WriteChange(output, before, after));
        });
    }

    private static void PrintDryRun(CommandContext context, AcceptorsState state, ChangeAcceptorsRequest request)
    {
        var document = AcceptorsOutput.ToJson(state);
        document["wouldBe"] = request.Names.ToJsonArray();
        var names = request.Names.Select(name => request.Replace.Contains(name) ? $"{name} (new disk)" : name);
        context.Printer.Print(document, output =>
            output.WriteLine($"The change would be accepted: epoch {state.Epoch + 1} with {string.Join(", ", names)}. "
                + "Nothing was changed."));
    }

    // A long --wait also extends the wait for a leader, and for the previous change to complete.
    private TimeSpan LeaderTimeout(ParseResult parsed, CommandContext context) =>
        parsed.GetValue(wait) is { } waitTime && waitTime > context.Timeout ? waitTime : context.Timeout;

    private async Task<AcceptorsState> WaitAsync(
        ParseResult parsed, AcceptorsConnection acceptors, AcceptorsState state, CancellationToken cancellationToken)
    {
        var timeout = parsed.GetValue(wait) ?? DefaultWait;

        // Started: the new acceptors can elect a leader. Complete: the former acceptors' disks are no longer needed.
        var phase = parsed.GetValue(waitComplete) ? AcceptorsPhase.Complete : AcceptorsPhase.Started;
        return timeout == TimeSpan.Zero && phase == AcceptorsPhase.Started
            ? state
            : await acceptors.WaitAsync(state.Epoch, phase, timeout, cancellationToken);
    }
}
