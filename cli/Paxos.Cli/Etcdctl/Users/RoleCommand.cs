using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos.Etcd;
using PermissionType = Paxos.Node.Protos.Etcd.Permission.Types.Type;

namespace Paxos.Cli.Etcdctl.Users;

/// <summary><c>role</c> and its subcommands, as in etcdctl.</summary>
internal static class RoleCommand
{
    public static Command Create(CommandBinder binder)
    {
        var role = Operand.Create("ROLE", "The role's name.");
        return new("role", "Adds, shows, changes and deletes roles: the keys that their users may read and write.")
        {
            AuthCalls.Bind(binder, new("add", "Adds a role without permissions.") { role }, run => run.ChangeAsync(
                $"Role {run[role]} created", (auth, options) => auth.RoleAddAsync(new() { Name = run[role] }, options))),
            AuthCalls.Bind(binder, new("delete", "Deletes a role, and revokes it from its users.") { role }, run => run.ChangeAsync(
                $"Role {run[role]} deleted", (auth, options) => auth.RoleDeleteAsync(new() { Role = run[role] }, options))),
            AuthCalls.Bind(binder, new("get", "Shows a role's permissions.") { role }, run => GetAsync(run, run[role])),
            AuthCalls.Bind(binder, new("list", "Lists all roles."), ListAsync),
            CreateGrant(binder, role),
            CreateRevoke(binder, role),
        };
    }

    public static async Task GetAsync(AuthCalls run, string role)
    {
        var response = await run.SendAsync(Effect.None, (auth, options) => auth.RoleGetAsync(new() { Role = role }, options));
        Permission[] permissions = role == AuthSpec.Root && response.Perm.Count == 0
            ? [new() { PermType = PermissionType.Readwrite, RangeEnd = StoreKey.NoEnd }]
            : [.. response.Perm];
        string[] lines =
        [
            $"Role {role}",
            "KV Read:", .. permissions.Where(permission => permission.PermType != PermissionType.Write).Select(Describe),
            "KV Write:", .. permissions.Where(permission => permission.PermType != PermissionType.Read).Select(Describe),
        ];
        run.Print(response, lines, fields =>
        {
            foreach (var permission in response.Perm)
            {
                // etcdctl has a second space here.
                fields.Add("PermType", $" {permission.PermType.ToString().ToUpperInvariant()}");
                fields.AddText("Key", permission.Key);
                fields.AddText("RangeEnd", permission.RangeEnd);
            }
        });
    }

    private static async Task ListAsync(AuthCalls run)
    {
        var response = await run.SendAsync(Effect.None, (auth, options) => auth.RoleListAsync(new(), options));
        run.PrintNames(response, "Roles", response.Roles);
    }

    private static Command CreateGrant(CommandBinder binder, Argument<string?> role)
    {
        var type = Operand.Create("ACCESS", "read, write or readwrite.");
        var command = new EtcdctlCommand("grant-permission", "Lets a role read or write a key or a range of keys.") { role, type };
        var range = new KeyRangeArguments("role grant-permission", "Grants");
        range.AddTo(command);
        return AuthCalls.Bind(binder, command, run =>
        {
            var request = new AuthRoleGrantPermissionRequest { Name = run[role], Perm = new() { PermType = ParseType(run[type]) } };
            (request.Perm.Key, request.Perm.RangeEnd) = ParseRange(run, range);
            return run.ChangeAsync($"Role {request.Name} updated", (auth, options) => auth.RoleGrantPermissionAsync(request, options));
        });
    }

    private static Command CreateRevoke(CommandBinder binder, Argument<string?> role)
    {
        var command = new EtcdctlCommand("revoke-permission", "Revokes a role's permission. Give the same key range that was granted.")
        {
            role,
        };
        var range = new KeyRangeArguments("role revoke-permission", "Revokes");
        range.AddTo(command);
        return AuthCalls.Bind(binder, command, run =>
        {
            var request = new AuthRoleRevokePermissionRequest { Role = run[role] };
            (request.Key, request.RangeEnd) = ParseRange(run, range);
            var keys = DescribeRange(range.Words(run.Parsed).First(), request.RangeEnd);
            return run.ChangeAsync(
                $"Permission of {(request.RangeEnd.IsEmpty ? "key" : "range")} {keys} is revoked from role {request.Role}",
                (auth, options) => auth.RoleRevokePermissionAsync(request, options));
        });
    }

    private static PermissionType ParseType(string text) => text.ToUpperInvariant() switch
    {
        "READ" => PermissionType.Read,
        "WRITE" => PermissionType.Write,
        "READWRITE" => PermissionType.Readwrite,
        _ => throw EtcdctlFailure.BadArguments($"invalid permission type: {text}; it must be read, write or readwrite"),
    };

    private static (ByteString Key, ByteString End) ParseRange(AuthCalls run, KeyRangeArguments range)
    {
        var (key, end) = range.Parse(run.Parsed);

        // An empty key is often a script's unset variable, and the range would begin at the very first key.
        if (!key.IsEmpty)
        {
            return (key, end);
        }

        if (end.IsEmpty)
        {
            return (StoreKey.Smallest, end);
        }

        throw EtcdctlFailure.BadArguments("KEY must not be empty before a RANGE_END; for all keys write \"\" --prefix");
    }

    private static string Describe(Permission permission)
    {
        var key = ByteText.Decode(permission.Key.Span);
        var isPrefix = !permission.Key.IsEmpty && StoreKey.EndOfPrefix(permission.Key) == permission.RangeEnd;
        return $"\t{DescribeRange(key, permission.RangeEnd)}{(isPrefix ? $" (prefix {key})" : "")}";
    }

    private static string DescribeRange(string key, ByteString end)
    {
        if (end.IsEmpty)
        {
            return key;
        }

        return end == StoreKey.NoEnd ? $"[{key}, <open ended>" : $"[{key}, {ByteText.Decode(end.Span)})";
    }
}
