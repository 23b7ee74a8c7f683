using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Draws callers and their requests: logins, changes of users and roles, and those of <see cref="RequestGenerator"/>.</summary>
internal sealed class UserRequestGenerator(Random random, World world)
{
    public const string Root = "root";

    /// <summary>A caller whose token no server has issued.</summary>
    public const string Stranger = "stranger";

    /// <summary>After one more within a minute, a node refuses all logins of a name.</summary>
    private const int FailedLoginsMax = 9;

    private static readonly string[] Users = ["alice", "bob", "zo\u00eb"];
    private static readonly string[] Roles = ["red", "green", "blue"];
    private static readonly string[] Bounds = ["\0", "a", "aa", "b", "bb", "c", "d", "e", "zz"];

    private readonly RequestGenerator store = new(random, world);
    private readonly Dictionary<string, string?> passwords = [];
    private readonly Dictionary<string, int> failedLogins = [];
    private readonly Dictionary<(string Role, int From), string> ends = [];

    /// <summary>An endless sequence. Each request is drawn when the one before it has been answered.</summary>
    public IEnumerable<(string Caller, IMessage Request)> Draw()
    {
        yield return (Root, new AuthEnableRequest());
        yield return (Root, new AuthUserAddRequest { Name = Root, Password = "secret", Options = new() });
        yield return (Root, new AuthEnableRequest());
        yield return (Root, new AuthUserGrantRoleRequest { User = Root, Role = Root });
        while (true)
        {
            yield return (Root, new AuthEnableRequest());
            yield return LogIn(Root);
            foreach (var draw in Enumerable.Range(0, 4).SelectMany(_ => store.Round().Append(store.Compaction)))
            {
                yield return (Caller(), draw());
                yield return random.Next(10) switch
                {
                    < 2 => LogIn(Any(Users)),
                    < 4 => (Caller(), Query()),
                    < 5 => (Caller(), Change()),
                    _ => (Root, Change()),
                };
            }

            yield return (Caller(), new AuthDisableRequest());
            yield return (Root, new AuthDisableRequest());
            yield return LogIn(Root);
            foreach (var draw in store.Round().Take(10))
            {
                yield return (Caller(), draw());
            }
        }
    }

    /// <summary>Learns the passwords from a request that has succeeded.</summary>
    public void Learn(IMessage request)
    {
        switch (request)
        {
            case AuthUserAddRequest added:
                passwords[added.Name] = added.Options.NoPassword ? null : added.Password;
                break;
            case AuthUserChangePasswordRequest change when passwords[change.Name] is not null:
                passwords[change.Name] = change.Password;
                break;
            case AuthUserDeleteRequest deleted:
                passwords.Remove(deleted.Name);
                break;
        }
    }

    private (string, IMessage) LogIn(string name)
    {
        if (passwords.GetValueOrDefault(name) is { } password && (name == Root || random.Next(10) > 0))
        {
            return (name, new AuthenticateRequest { Name = name, Password = password });
        }

        if ((failedLogins[name] = failedLogins.GetValueOrDefault(name) + 1) <= FailedLoginsMax)
        {
            return (name, new AuthenticateRequest { Name = name, Password = "wrong" });
        }

        return (name, Query());
    }

    private string Caller() => random.Next(20) switch
    {
        0 => "nobody",
        1 => Stranger,
        < 5 => Root,
        _ => Any(Users),
    };

    private IMessage Query() => random.Next(6) switch
    {
        0 => new AuthUserListRequest(),
        1 => new AuthRoleListRequest(),
        < 4 => new AuthUserGetRequest { Name = User() },
        _ => new AuthRoleGetRequest { Role = Any(Roles) },
    };

    private IMessage Change() => random.Next(100) switch
    {
        < 14 => new AuthUserAddRequest { Name = User(), Password = Password(), Options = new() { NoPassword = random.Next(12) == 0 } },
        < 17 => new AuthUserDeleteRequest { Name = User() },
        < 20 => new AuthUserChangePasswordRequest { Name = Any(Users), Password = Password() },
        < 38 => new AuthUserGrantRoleRequest { User = User(), Role = Role() },
        < 46 => new AuthUserRevokeRoleRequest { Name = User(), Role = random.Next(3) == 0 ? Root : Role() },
        < 58 => new AuthRoleAddRequest { Name = Role() },
        < 61 => new AuthRoleDeleteRequest { Role = Role() },
        < 88 => Grant(),
        _ => Revoke(Grant()),
    };

    private AuthRoleGrantPermissionRequest Grant()
    {
        // A role has one end for each first key: of two such permissions etcd replaces only the first, and repeats the second.
        var role = Role();
        var from = random.Next(Bounds.Length - 1);
        ends.TryAdd((role, from), Any(["", "\0", .. Bounds[(from + 1)..]]));
        var key = ByteString.CopyFromUtf8(Bounds[from]);
        var end = ByteString.CopyFromUtf8(ends[(role, from)]);
        return new() { Name = role, Perm = new() { PermType = (Permission.Types.Type)random.Next(3), Key = key, RangeEnd = end } };
    }

    private AuthRoleRevokePermissionRequest Revoke(AuthRoleGrantPermissionRequest grant) =>
        new() { Role = grant.Name, Key = grant.Perm.Key, RangeEnd = random.Next(5) == 0 ? ByteString.Empty : grant.Perm.RangeEnd };

    private string Password() => $"p\u00e4ss {random.Next(100)}";

    private string User() => random.Next(15) == 0 ? Any([Root, ""]) : Any(Users);

    private string Role() => random.Next(15) == 0 ? Any([Root, ""]) : Any(Roles);

    private string Any(string[] names) => names[random.Next(names.Length)];
}
