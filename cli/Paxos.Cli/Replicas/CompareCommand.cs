using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Replicas;

/// <summary><c>replica compare</c>. It asks for one page at a time, so an interrupted comparison leaves no work in the cluster.</summary>
internal static class CompareCommand
{
    public static Command Create(CommandBinder binder) => binder.Bind(
        new Command("compare", "Compares all keys with the source, and names the first that differs. Exits with 1 unless all are equal."),
        async (_, context, cancellationToken) =>
        {
            var result = await CompareAsync(context, cancellationToken);
            Print(context, result);
            if (!result.IsEqual)
            {
                throw CommandFailure.Rejected("The replica is not known to equal its source. 'paxosctl replica status' has the next step.");
            }
        });

    private static async Task<Result> CompareAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var replica = new ReplicaConnection(context);
        var info = await replica.ReadAsync(cancellationToken);
        var result = new Result(new ComparedPage(), Keys: 0, IsExact: true);
        using var progress = new SlowProgress(context.Environment, () => $"Comparing: {result.Keys} of {info.Keys} keys.");
        do
        {
            progress.Update();
            var page = (await replica.CompareAsync(new() { From = result.Last.Next }, cancellationToken)).ComparedPage;
            result = new(page, result.Keys + page.Keys, result.IsExact && page.Revision == page.SourceRevision);
        }
        while (result.Last is { Next.IsEmpty: false, DifferingKey.IsEmpty: true });
        return result;
    }

    private static void Print(CommandContext context, Result result)
    {
        var last = result.Last;
        var document = new JsonObject
        {
            ["equal"] = result.IsEqual,
            ["keys"] = result.Keys,
            ["revision"] = last.Revision,
            ["sourceRevision"] = last.SourceRevision,
            ["key"] = last.DifferingKey.IsEmpty ? null : last.DifferingKey.ToBase64(),
            ["difference"] = last.Difference,
        };
        var text = result switch
        {
            { IsEqual: true } => $"All keys ({result.Keys}) are equal, the last at revision {last.Revision}.",
            { Last.DifferingKey.IsEmpty: true } =>
                $"The source lacks revision {last.Revision}, and was read at {last.SourceRevision}. No key contradicts the replica's.",
            _ => $"The first key that differs is {PrintableText.FromBytes(last.DifferingKey.Span)}\n"
                + $"{ReplicaText.Sentence(last.Difference)}\n"
                + $"The replica was read at revision {last.Revision}, and the source at {last.SourceRevision}.",
        };
        context.Printer.Print(document, output => output.WriteLine(text));
    }

    /// <param name="IsExact">Whether both stores were read at the same revision in every page.</param>
    private sealed record Result(ComparedPage Last, long Keys, bool IsExact)
    {
        public bool IsEqual => IsExact && Last.DifferingKey.IsEmpty;
    }
}
