using System.Diagnostics;
using Paxos.Node.Settings;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication.Source;

/// <summary>Keeps a connection to the member of the source that responded first, until a probe fails on it. Thread-safe.</summary>
internal sealed class SourceClient(ReplicaOptions options) : IDisposable
{
    // Each refused login costs every member of the source a password hash.
    private static readonly TimeSpan RefusalPause = TimeSpan.FromSeconds(5);

    private readonly string configured = string.Join(',', options.Urls);
    private readonly MemberChecks members = new(options);
    private readonly Lock gate = new();
    private Task<SourceConnection>? current;
    private (SourceException? Failure, long At) lastRefusal;

    /// <returns>Why the work failed; null if it did not.</returns>
    public async Task<ReplicaProblem?> RunAsync(SourceIdentity target, Func<SourceConnection, Task> work) =>
        await RunAsync(Connect(target), work);

    /// <summary>Runs a read that tests the member. If an open connection fails it, all members are tried.</summary>
    public async Task<ReplicaProblem?> ProbeAsync(SourceIdentity target, Func<SourceConnection, Task> read)
    {
        var connecting = Connect(target);
        var wasOpen = connecting.IsCompletedSuccessfully;
        if (await RunAsync(connecting, read) is not { } problem)
        {
            return null;
        }

        Close(connecting);
        return wasOpen ? await RunAsync(target, read) : problem;
    }

    /// <summary>Makes any call but those of the watch, and sets its result or failure.</summary>
    public async Task RunAsync(SourceCall call)
    {
        if (call is CheckMembers check)
        {
            await members.RunAsync(check);
            return;
        }

        call.Failure = await (call is ProbeSource ? ProbeAsync(call.Target, WorkAsync) : RunAsync(call.Target, WorkAsync));

        Task WorkAsync(SourceConnection connection) => new SourceCalls(connection, call.Target).RunAsync(call);
    }

    /// <summary>The same, but it fails after a time. A connection that is being opened is kept for the next call.</summary>
    public async Task RunAsync(SourceCall call, TimeSpan limit)
    {
        // A late result must not change a call that has failed.
        var attempt = call with { };
        try
        {
            await RunAsync(attempt).WaitAsync(limit);
            call.Failure = attempt.Failure;
            (call as ProbeSource)?.Result = ((ProbeSource)attempt).Result;
        }
        catch (TimeoutException)
        {
            call.Failure = new(ReplicaCondition.SourceUnreachable, $"{call.Target.Urls}: no response in time");
        }
    }

    /// <summary>Closes the connection. A later call opens a new one.</summary>
    public void Dispose() => Close(current);

    private static IEnumerable<string> Split(string urls) => EtcdMembers.Split(urls).Where(ReplicaSettings.IsUrl);

    private static async Task<ReplicaProblem?> RunAsync(Task<SourceConnection> connecting, Func<SourceConnection, Task> work)
    {
        SourceConnection? connection = null;
        try
        {
            connection = await connecting;
            await work(connection);
            return null;
        }
        catch (Exception failure) when (SourceException.IsExpected(failure))
        {
            return SourceException.Describe(failure, connection?.Url ?? "");
        }
    }

    private Task<SourceConnection> Connect(SourceIdentity target)
    {
        lock (gate)
        {
            if (current is { IsCompletedSuccessfully: true, Result.Urls: var urls } && urls != configured && !UsesState(target, urls))
            {
                Close(current);
            }

            return current = current is { IsFaulted: false } ? current : Task.Run(() => RaceAsync(target));
        }
    }

    private void Close(Task<SourceConnection>? connecting)
    {
        lock (gate)
        {
            current = current == connecting ? null : current;
        }

        connecting?.ContinueWith(
            it => it.Result.Dispose(), CancellationToken.None, TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default);
    }

    // Until the source's cluster id is known, only one list is used, so that the source is not a matter of chance.
    private bool UsesState(SourceIdentity target, string urls) => urls == target.Urls && (configured.Length == 0 || target.ClusterId != 0);

    private IEnumerable<(string Url, string Urls)> ListUrls(SourceIdentity target) =>
        new[] { configured, UsesState(target, target.Urls) ? target.Urls : "" }
            .SelectMany(Split, (urls, url) => (Url: url, Urls: urls))
            .DistinctBy(candidate => candidate.Url);

    private async Task<SourceConnection> RaceAsync(SourceIdentity target)
    {
        if (lastRefusal.Failure is { } refusal && Stopwatch.GetElapsedTime(lastRefusal.At) < RefusalPause)
        {
            throw new SourceException(refusal.Problem);
        }

        var attempts = ListUrls(target).Select(candidate => OpenAsync(candidate.Url, candidate.Urls, target)).ToList();
        await foreach (var attempt in Task.WhenEach(attempts))
        {
            if (attempt.Exception?.InnerException is not SourceException)
            {
                attempts.FindAll(other => other != attempt).ForEach(Close);
                return await attempt;
            }
        }

        // A member that refuses says more than one that is down.
        var failure = attempts.Select(attempt => (SourceException)attempt.Exception!.InnerException!).MaxBy(it => it.Problem.Condition)
            ?? new SourceException(new(ReplicaCondition.SourceUnreachable, "no URL of it is known"));
        lastRefusal = (failure.Problem.Condition == ReplicaCondition.SourceDenied ? failure : null, Stopwatch.GetTimestamp());
        throw failure;
    }

    private async Task<SourceConnection> OpenAsync(string url, string urls, SourceIdentity target)
    {
        SourceConnection? connection = null;
        try
        {
            connection = new SourceConnection(url, urls, options);
            await connection.IdentifyAsync(target);
            return connection;
        }
        catch (Exception failure) when (SourceException.IsExpected(failure))
        {
            connection?.Dispose();
            throw new SourceException(SourceException.Describe(failure, url));
        }
    }
}
