using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>The users root and ann, and ann's role app.</summary>
internal static class UserSamples
{
    public static readonly Caller Root = new(CallerKind.Name, "root");
    public static readonly Caller Ann = new(CallerKind.Name, "ann");
    public static readonly EnableAuthOperation Enable = new(Bytes(new string('k', AccessTable.TokenKeyBytes)));

    /// <summary>Leads to auth revision 6, without permissions and with authentication disabled.</summary>
    public static readonly Operation[] AddUsers =
    [
        new AddUserOperation("root", Bytes("root's hash")), new GrantRoleOperation("root", "root"), new AddRoleOperation("app"),
        new AddUserOperation("ann", Bytes("ann's hash")), new GrantRoleOperation("ann", "app"),
    ];

    public static KeyRange Keys(string key, string end = "") => new(Bytes(key), Bytes(end));

    public static GrantPermissionOperation Grant(KeyAccess access, string key, string end = "") => new("app", new(access, Keys(key, end)));

    public static Operation By(this Operation operation, Caller? caller) => Caller.Wrap(caller, operation);

    public static StoreError? ErrorOf(this KeyValueStore store, Operation operation) => (store.Apply(operation) as FailedResult)?.Error;

    /// <summary>Applies operations as root; each must succeed.</summary>
    public static KeyValueStore With(this KeyValueStore store, params IEnumerable<Operation> operations)
    {
        Assert.All(operations, operation => Assert.Null(store.ErrorOf(operation.By(Root))));
        return store;
    }

    public static Caller LogIn(this KeyValueStore store, string name)
    {
        var secrets = Assert.IsType<AccessResult>(store.Read(new SecretsOperation(name).By(Caller.Node)));
        return new Caller(CallerKind.Token, name) { Stamp = secrets.Users[0].Stamp, KeyRevision = secrets.State.KeyRevision };
    }
}
