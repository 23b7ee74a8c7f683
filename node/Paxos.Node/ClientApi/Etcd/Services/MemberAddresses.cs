using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// Brings the peer URLs of etcd's member API from the log into the <see cref="AddressBook"/>, and saves the voters' addresses in the
/// <see cref="MembersFile"/>. After a restart of all members nobody can read the log before they have found each other. Thread-safe.
/// </summary>
/// <remarks>
/// The log keeps a URL also when its member is later moved by its settings, and so does a copy of the cluster on other machines, which
/// must never call the original. So a URL counts only if it is new to this node, or among its saved or given addresses.
/// </remarks>
internal sealed partial class MemberAddresses(
    NodeOptions options, AddressBook addresses, INodeStatusSource status, LogThrottle throttle, ILogger<MemberAddresses> logger)
{
    private readonly Lock following = new();
    private readonly Lock writing = new();
    private volatile string saved = "";
    private bool isFollowing;

    // The log's addresses when this node last looked, as name=host:port; null if it never has, or not in this place.
    private volatile string[]? seen = addresses.HasSaved ? MembersFile.ReadUpdates(options.Data!) : null;

    public static string AddressOf(string url) => url.Split("://")[^1].TrimEnd('/');

    /// <summary>Takes the URLs from this node's status, once that is current.</summary>
    public void Follow() => Follow(isCurrent: false);

    /// <summary>Takes a voter's update at once, and saves it, because its caller may stop all members next.</summary>
    public Task OnUpdatedAsync(string name, string url)
    {
        Follow(isCurrent: true);
        addresses.Assign(name, AddressOf(url), isNew: true);
        return SaveAsync([.. status.Last.Acceptors.Select(acceptor => acceptor.Name)]);
    }

    /// <summary>The URLs that the member API has for a member; none if it has none, or the member has since moved on.</summary>
    public IReadOnlyList<string> FindUrls(string name) =>
        status.Last.Expected.Members.FirstOrDefault(member => member.Name == name) is { } entry
            && addresses.FindAssigned(name) is { } address && entry.IsAt(address) ? entry.PeerUrls : [];

    /// <summary>
    /// Saves the addresses of these members if they have changed, but never without the updates that were seen. A restart that found only
    /// addresses could not tell which updates it has missed, and would ignore them forever.
    /// </summary>
    public Task SaveAsync(IReadOnlyList<string> names) =>
        options.Data is not { } data || names is [] || seen is not { } updates || Join(updates, ListLines(names)) == saved
            ? Task.CompletedTask
            : WriteAsync(() => Save(data, names));

    /// <summary>Runs a write on a thread of its own, because the thread pool may have only one, which must not block on the disk.</summary>
    /// <returns>False if it has failed.</returns>
    public Task<bool> WriteAsync(Action write) =>
        Task.Factory.StartNew(() => TryWrite(write), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private static string Join(string[] updates, string[] lines) => $"{string.Join(',', updates)};{string.Join(',', lines)}";

    private void Follow(bool isCurrent)
    {
        lock (following)
        {
            var known = status.Last;
            if (!isFollowing && !isCurrent && !known.Ready)
            {
                return;
            }

            var members = known.Expected.Members.Where(member => member.Name.Length > 0)
                .Select(member => (member.Name, Address: AddressOf(member.PeerUrls[0]))).ToList();
            foreach (var (name, address) in members)
            {
                var isNew = seen?.Contains($"{name}={address}") == false;
                if (isNew || (!isFollowing && addresses.WasGiven(name, address)))
                {
                    addresses.Assign(name, address, isNew);
                }
            }

            seen = [.. members.Select(member => $"{member.Name}={member.Address}")];
            isFollowing = true;
        }
    }

    private void Save(string data, IReadOnlyList<string> names)
    {
        // Listed again under the lock, so that a slow writer cannot put back an older list. An update counts as seen only when its
        // address is saved, so that is read last and written first. Only the updates that this node ignores may precede it.
        var (updates, lines) = (seen!, ListLines(names));
        if (saved.Length == 0 && (!addresses.HasSaved || MembersFile.ReadUpdates(data) is null))
        {
            MembersFile.Write(data, updates.Except(lines), MembersFile.UpdatesName);
        }

        MembersFile.Write(data, lines);
        MembersFile.Write(data, updates, MembersFile.UpdatesName);
        saved = Join(updates, lines);
    }

    private bool TryWrite(Action write)
    {
        try
        {
            lock (writing)
            {
                write();
                return true;
            }
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (throttle.TryEnter(MembersFile.Name, out _))
            {
                LogNotSaved(failure.Message);
            }

            return false;
        }
    }

    private string[] ListLines(IReadOnlyList<string> names) =>
        [.. names.SelectMany(name => addresses.FindLearnt(name).Take(MembersFile.AddressesMax).Select(address => $"{name}={address}"))];

    [LoggerMessage(3213, LogLevel.Warning, "The list of members cannot be saved, so a restart may not find the newest ones: {Reason}")]
    private partial void LogNotSaved(string reason);
}
