using System.Runtime.InteropServices;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Processes.Load;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Bench.Recorded;

/// <summary>The recorded workload beside an upgrade of a running cluster, by a connection that changes to another client node.</summary>
internal static class RecordedLoad
{
    private const string Usage =
        """
        Usage: Paxos.Bench recorded HOST:PORT,HOST:PORT FILE [--cacert CA --cert CERTIFICATE --key KEY]
               runs the recorded workload through these client nodes, or members of an etcd, until it is told to end (SIGTERM). It compacts.
               FILE exists as soon as it writes, and gets the acknowledged values that are never replaced or deleted, a line each.
        Exit code: 0 when every call was answered and the judge accepts the history; 1 when not; 2 for wrong arguments.
        With PAXOS_LONG_TESTS=1 it is also 1 when writes have paused for too long.
        """;

    // An upgrade may interrupt writes for as long as the loss of a leader does, which is a second; the rest allows for a machine that is
    // busy with starting nodes.
    private const int PauseSecondsMax = 4;

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args)
    {
        if (args is not [var list, var file, .. [] or ["--cacert", _, "--cert", _, "--key", _]])
        {
            await Console.Error.WriteLineAsync(Usage);
            return 2;
        }

        try
        {
            var tls = args is [_, _, _, var ca, _, var certificate, _, var key]
                ? new ClientTls(SecretFile.Read("--cacert", ca), SecretFile.Read("--cert", certificate), SecretFile.Read("--key", key))
                : null;
            return await RunAsync(list, file, tls);
        }
        catch (Exception wrong) when (wrong is CommandFailure or TimeoutException)
        {
            await Console.Error.WriteLineAsync(wrong.Message);
            return (wrong as CommandFailure)?.ExitCode ?? 1;
        }
    }

    private static async Task<int> RunAsync(string list, string file, ClientTls? tls)
    {
        using var stopping = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stopping.Cancel();
        });
        var endpoints = list.Split(',');
        using var route = new FailoverRoute(endpoints, tls);
        var prefix = $"writer{DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()}";
        await using var load = ClientLoad.Start(prefix, [route], endpoints.Length, endpoints.Length, TimeSpan.FromMilliseconds(20));

        // The first calls of a process compile code, for seconds on a busy machine.
        await load.UntilAcknowledgedAsync(20, TimeSpan.Zero);
        await File.WriteAllTextAsync(file, "");
        var pauses = new PauseMeter();
        await Task.Factory.StartNew(() => pauses.Run(() => load.AcknowledgedWrites, stopping.Token), TaskCreationOptions.LongRunning);

        var verdict = await Audit.CheckAsync(load, route);
        var answered = load.Recorder.Calls.Where(call => call.IsAnswered).ToArray();
        var records = load.Requests.Family("records").Key;
        await File.WriteAllLinesAsync(file, answered.Select(call => call.Operation).OfType<PutOperation>()
            .Where(put => put.Key.Span.StartsWith(records.Span)).Select(put => ModelStore.Text(put.Value)));
        Console.WriteLine(Audit.Describe(load));
        Console.WriteLine($"The slowest call took {answered.Max(call => call.ReturnedAt - call.InvokedAt) / 1_000} ms. "
            + $"No write was answered for {pauses.Longest.TotalSeconds:0.00} s at most, and a long run allows {PauseSecondsMax}; "
            + $"the machine stood still for {pauses.StoodStill.TotalSeconds:0.00} s beside that.");
        load.Recorder.Failures.Take(20).ToList().ForEach(failure => Console.WriteLine($"{failure.Value} failed: {failure.Key}"));
        Console.WriteLine($"The history: {verdict}");
        var isInTime = !TestRun.IsLong || pauses.Longest.TotalSeconds <= PauseSecondsMax;
        return load.Recorder.Failures.Count == 0 && isInTime && verdict.IsLinearizable ? 0 : 1;
    }
}
