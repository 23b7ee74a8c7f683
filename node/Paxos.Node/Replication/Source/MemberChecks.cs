using System.Collections.Concurrent;
using System.Net.Sockets;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Primitives.Modes;
using Paxos.Replication;

namespace Paxos.Node.Replication.Source;

/// <summary>Finds out which members of an etcd run, with or without a leader. Thread-safe.</summary>
internal sealed class MemberChecks(ReplicaOptions options)
{
    /// <summary>Writers wait for it if a stopped member's host drops packets. It allows for a handshake at round trips of 600 ms.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2.5);

    // Nobody waits for a rehearsal's checks, which must not fail on a busy machine.
    private static readonly TimeSpan RehearsalTimeout = TimeSpan.FromSeconds(8);

    // From a rehearsal to the end of its fence. Every check prolongs it.
    private static readonly TimeSpan StreamLifetime = TimeSpan.FromSeconds(15);

    // The members to which a stream is open, each with the time at which it is closed.
    private readonly ConcurrentDictionary<string, DateTime> streams = new();

    public async Task RunAsync(CheckMembers call) =>
        call.Result = await Task.WhenAll(call.Urls.Where(ReplicaSettings.IsUrl).Select(url => CheckAsync(url, call)));

    private static bool IsRefused(Exception failure) => ((failure as RpcException)?.Status.DebugException ?? failure).GetBaseException()
        is SocketException { SocketErrorCode: SocketError.ConnectionRefused };

    private async Task<MemberFinding> CheckAsync(string url, CheckMembers call)
    {
        var until = DateTime.UtcNow + StreamLifetime;
        var isOpen = call.AwaitsStop && streams.TryGetValue(url, out var before) && streams.TryUpdate(url, until, before);
        var timeout = call.NeedsIds ? RehearsalTimeout : Timeout;
        var finding = isOpen && !call.NeedsIds ? new(url, MemberState.Running) : await AskAsync(url, call.Target.ClusterId, timeout);
        if (call.AwaitsStop && !isOpen && finding.State == MemberState.Running && streams.TryAdd(url, until))
        {
            _ = KeepStreamAsync(url);
        }

        return finding;
    }

    // The status is the one call that a learner serves too. A refusal also shows that a member runs.
    private async Task<MemberFinding> AskAsync(string url, ulong clusterId, TimeSpan timeout)
    {
        var hasRefused = false;
        try
        {
            using var connection = new SourceConnection(url, url, options);
            var maintenance = new Maintenance.MaintenanceClient(connection.Channel);
            try
            {
                return Identify(await maintenance.StatusAsync(new(), deadline: DateTime.UtcNow + timeout));
            }
            catch (RpcException failure) when (SourceException.IsAboutLogin(failure.Status))
            {
                hasRefused = true;
                return Identify(await connection.CallAsync(call => maintenance.StatusAsync(new(), call)).WaitAsync(timeout));
            }
        }
        catch (Exception failure) when (SourceException.IsExpected(failure) || failure is TimeoutException)
        {
            var runs = hasRefused || SourceException.Describe(failure, url).Condition == ReplicaCondition.SourceDenied;
            return runs ? new(url, MemberState.Running) : new(url, IsRefused(failure) ? MemberState.Stopped : MemberState.Silent);
        }

        MemberFinding Identify(StatusResponse status) =>
            status.Header?.ClusterId == clusterId ? new(url, MemberState.Running, status.Header.MemberId) : new(url, MemberState.Silent);
    }

    // A member that is stopping ends this idle stream when it ends those on which it renews leases.
    private async Task KeepStreamAsync(string url)
    {
        try
        {
            using var connection = new SourceConnection(url, url, options);
            using var stream = new Protos.Etcd.Lease.LeaseClient(connection.Channel).LeaseKeepAlive();
            Task ended = stream.ResponseStream.MoveNext();
            while (!ended.IsCompleted && DateTime.UtcNow < streams[url])
            {
                await ended.WaitAsync(Timeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
        catch (Exception failure) when (SourceException.IsExpected(failure))
        {
            // The next check asks the member.
        }
        finally
        {
            streams.TryRemove(url, out _);
        }
    }
}
