using Paxos.Store;

namespace Paxos.Simulator.Watching;

/// <summary>One change as the model knows it. Keys are single letters, and values differ by their lengths.</summary>
/// <param name="Length">Of the value; -1 for a deletion.</param>
/// <param name="PreviousRevision">That of the key before the change; 0 if there was none.</param>
internal readonly record struct ModelEvent(long Revision, char Key, int Length, long PreviousRevision);

/// <summary>The chosen operations, and a plain model of what they did. It knows nothing of watches.</summary>
internal sealed class StoreHistory(WatchWorld world)
{
    public const string Keys = "abcdefgh";

    private const string Reader = "reader";

    private readonly Dictionary<char, long> present = [];
    private readonly Dictionary<string, long> revokedAt = [];
    private readonly HashSet<string> everRevoked = [];

    public static IReadOnlyList<string> Users { get; } = ["ann", "bob"];

    public List<Operation> Log { get; } = [];

    public List<ModelEvent> Events { get; } = [];

    public List<(long Revision, long At)> Compactions { get; } = [];

    public long Revision { get; private set; } = 1;

    public long CompactRevision => Compactions is [.., var last] ? last.Revision : 0;

    public static ReadOnlyMemory<byte> Bytes(char key) => new[] { (byte)key };

    /// <summary>The last revision that a user may see: the one at which it lost its right, if it has none now.</summary>
    public long VisibleTo(string user) => revokedAt.GetValueOrDefault(user, long.MaxValue);

    public bool WasRevoked(string user) => everRevoked.Contains(user);

    /// <summary>Changes each of the keys, at one revision.</summary>
    public void Write(IEnumerable<char> keys)
    {
        Revision++;
        Operation[] changes = [.. keys.Select(Change)];
        world.Note("store", $"revision {Revision} changes {string.Concat(Events.TakeLast(changes.Length).Select(it => it.Key))}");
        Append(new TransactionOperation([], changes, []));
    }

    public void Compact(long revision)
    {
        if (revision > CompactRevision)
        {
            world.Note("store", $"compacts to {revision}");
            Compactions.Add((revision, world.Agenda.Now));
            Append(new CompactOperation(revision));
        }
    }

    public void EnableUsers()
    {
        Append(new AddRoleOperation("root"));
        Append(new AddRoleOperation(Reader));
        Append(new GrantPermissionOperation(Reader, new KeyGrant(KeyAccess.Read, new KeyRange(KeyRange.Unbounded, KeyRange.Unbounded))));
        foreach (var user in Users.Append("root"))
        {
            Append(new AddUserOperation(user, default));
            Append(new GrantRoleOperation(user, user == "root" ? user : Reader));
        }

        Append(new EnableAuthOperation(new byte[32]));
    }

    public void ToggleRight(string user)
    {
        var isGranted = revokedAt.Remove(user);
        world.Note("store", $"{user} {(isGranted ? "gets" : "loses")} the right to read");
        if (!isGranted)
        {
            revokedAt[user] = Revision;
            everRevoked.Add(user);
        }

        Append(isGranted ? new GrantRoleOperation(user, Reader) : new RevokeRoleOperation(user, Reader));
    }

    private Operation Change(char key)
    {
        var deletes = present.Remove(key, out var previous) && world.Random.Chance(0.3);
        var length = deletes ? -1 : (int)world.Random.Next(0, world.Pick(20, 200));
        Events.Add(new ModelEvent(Revision, key, length, previous));
        if (deletes)
        {
            return new DeleteRangeOperation(Bytes(key), default);
        }

        present[key] = Revision;
        return new PutOperation(Bytes(key), new byte[length]);
    }

    private void Append(Operation operation)
    {
        Log.Add(new CalledOperation(new Caller(CallerKind.Name, "root"), operation));
        world.Learners.ForEach(learner => world.Later(learner.Run));
    }
}
