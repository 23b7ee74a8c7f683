using System.Text;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Simulator.Faults;
using Paxos.Simulator.History;
using Paxos.Store;

namespace Paxos.Simulator.Applications;

/// <summary>
/// The callers of a run, and an administrator at each client node who changes users, roles and permissions under them. Tokens are used
/// until their user's next login, whatever has happened since.
/// </summary>
internal sealed class Users(World world, WorkloadRates rates, RequestBook book)
{
    private const string Root = AccessTable.Root;

    private static readonly string[] Names = ["ann", "bob"];
    private static readonly string[] Roles = ["red", "blue"];

    // They overlap, adjoin and leave gaps around the keys of the applications.
    private static readonly KeyRange[] Ranges =
    [
        Range("k", "w"), Range("k", "key2"), Range("key1", string.Empty), Range("key1", "key2"), Range("key2", "key3"),
        Range("key2", "\0"), Range("key3", "kez"), Range("values/", "values0"),
    ];

    private readonly Dictionary<string, Caller> tokens = new(StringComparer.Ordinal);
    private readonly long thinkMilliseconds = world.Random.Next(10, 80);

    /// <summary>Whether the administrators have stopped.</summary>
    public bool IsOver { get; set; }

    private Prng Random => world.Random;

    /// <summary>Lets the administrators begin.</summary>
    public void Begin()
    {
        foreach (var client in world.Topology.NamesOf(Role.Client))
        {
            PlanNext(world.Find(client)!, isHurried: true);
        }
    }

    /// <summary>Who makes the next request; null for nobody.</summary>
    public Caller? DrawCaller() => Random.Next(1, 20) switch
    {
        1 => null,
        2 => Caller.Node,
        <= 6 => new Caller(CallerKind.Name, Root),
        <= 13 when tokens.TryGetValue(DrawName(), out var token) => token,
        _ => new Caller(CallerKind.Name, Pick(Names)),
    };

    private static KeyRange Range(string key, string end) => new(Encoding.Latin1.GetBytes(key), Encoding.Latin1.GetBytes(end));

    private T Pick<T>(IReadOnlyList<T> items) => items[(int)Random.Next(0, items.Count - 1)];

    private string DrawName() => Random.Chance(0.1) ? Root : Pick(Names);

    private string DrawRole() => Random.Chance(0.05) ? Root : Pick(Roles);

    private byte[] DrawSecret() => [.. Enumerable.Range(0, AccessTable.TokenKeyBytes).Select(_ => (byte)Random.Next('a', 'z'))];

    private GrantPermissionOperation DrawGrant(string role) =>
        new(role, new KeyGrant(Random.Chance(0.6) ? KeyAccess.ReadWrite : (KeyAccess)Random.Next(0, 1), Pick(Ranges)));

    private void PlanNext(SimulatedProcess client, bool isHurried) =>
        world.Agenda.After(1 + (isHurried ? 0 : FaultRates.Exponential(Random, thinkMilliseconds)), () => Send(client));

    private void Send(SimulatedProcess client)
    {
        if (IsOver || book.Entries.Count >= rates.OperationsMax)
        {
            return;
        }

        var table = world.Learners().MaxBy(learner => learner.AppliedTo)?.Store.Access;
        if (!client.IsUp || table is null)
        {
            PlanNext(client, isHurried: false);
            return;
        }

        var operation = (Random.Chance(0.8) ? FindMissing(table).FirstOrDefault() : null) ?? DrawOperation(table);

        // A certificate has no use for a stamp, which makes the bytes of this request unlike those of any other.
        var asker = new Caller(CallerKind.Name, Random.Chance(0.9) ? Root : Pick(Names)) { Stamp = book.Entries.Count };
        var (caller, kind) = operation is SecretsOperation ? (Caller.Node, RequestKind.LinearizableRead) : (asker, RequestKind.Write);
        book.Send(client, caller, operation, kind, deadlineMilliseconds: 2_000, entry => OnOver(client, entry));
    }

    // Chance alone would leave most runs without anybody who may do anything.
    private IEnumerable<AccessOperation> FindMissing(AccessTable table)
    {
        if (!table.State.IsEnabled)
        {
            yield return table.Users.GetValueOrDefault(Root) switch
            {
                null => new AddUserOperation(Root, DrawSecret()),
                { IsRoot: true } => new EnableAuthOperation(DrawSecret()),
                _ => new GrantRoleOperation(Root, Root),
            };
        }

        foreach (var (name, role) in Names.Zip(Roles))
        {
            if (table.Roles.GetValueOrDefault(role) is not { Grants.Count: > 0 })
            {
                yield return table.Roles.ContainsKey(role) ? DrawGrant(role) : new AddRoleOperation(role);
            }

            if (table.Users.GetValueOrDefault(name) is not { Roles.Count: > 0 })
            {
                yield return table.Users.ContainsKey(name) ? new GrantRoleOperation(name, role) : new AddUserOperation(name, DrawSecret());
            }
        }
    }

    private AccessOperation DrawOperation(AccessTable table)
    {
        var name = DrawName();
        var role = DrawRole();
        var grants = table.Roles.GetValueOrDefault(role)?.Grants ?? [];
        return Random.Next(1, 30) switch
        {
            1 => Random.Chance(0.5) ? new DisableAuthOperation() : new EnableAuthOperation(DrawSecret()),
            2 => new DeleteUserOperation(name),
            3 => new DeleteRoleOperation(role),
            4 => Random.Chance(0.5) ? new AddRoleOperation(role) : new AddUserOperation(name, default),
            <= 6 => new ChangePasswordOperation(name, DrawSecret()),
            <= 8 => new GrantRoleOperation(name, role),
            <= 10 => new RevokeRoleOperation(name, role),
            <= 14 => new RevokePermissionOperation(role, grants.Count > 0 ? Pick(grants).Range : Pick(Ranges)),
            <= 21 => DrawGrant(role),
            _ => new SecretsOperation(name),
        };
    }

    private void OnOver(SimulatedProcess client, HistoryEntry entry)
    {
        if (entry.Result is AccessResult { State.IsEnabled: true, Users: [var user] } login)
        {
            tokens[user.Name] = new Caller(CallerKind.Token, user.Name)
            {
                Stamp = user.Stamp,
                KeyRevision = login.State.KeyRevision,
                EndsAt = login.ClusterTime + Random.Next(100, 4_000),
            };
        }

        PlanNext(client, isHurried: entry.Result is AccessResult { State.Revision: < 12 });
    }
}
