using Paxos.Node.Logging;
using Paxos.Node.Loop;
using Paxos.Node.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Starting;

/// <summary>Keeps the <see cref="MembersFile"/> of a node that was started with etcd's flags up to date.</summary>
internal sealed partial class MembersRecorder(
    NodeOptions options,
    RoleReader roles,
    AddressBook addresses,
    LogThrottle throttle,
    TimeProvider timeProvider,
    ILogger<MembersRecorder> logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private string[] saved = [];

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (options.IsEtcd)
        {
            await Task.Delay(Interval, timeProvider, cancellationToken);
            await SaveAsync(cancellationToken);
        }
    }

    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        var configuration = await roles.ReadAsync(
            all => all.FirstOrDefault(role => role is Client { NotReadyReason: "" })?.Configuration, cancellationToken);
        string[] members = [.. (configuration?.Acceptors.Select(acceptor => acceptor.Name) ?? [])
            .Where(name => FindAddress(name) is not null)
            .Select(name => $"{name}={FindAddress(name)}")];
        if (members.Length == 0 || members.SequenceEqual(saved))
        {
            return;
        }

        try
        {
            // The pool may have a single thread, which must not wait for a disk.
            await Task.Factory.StartNew(
                () => MembersFile.Write(options.Data!, members), cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            saved = members;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (throttle.TryEnter(MembersFile.Name, out _))
            {
                LogNotSaved(failure.Message);
            }
        }
    }

    private string? FindAddress(string name) => name == options.Name ? options.PeerAddress : addresses.Find(name);

    [LoggerMessage(3213, LogLevel.Warning, "The list of members cannot be saved, so a restart may not find the newest ones: {Reason}")]
    private partial void LogNotSaved(string reason);
}
