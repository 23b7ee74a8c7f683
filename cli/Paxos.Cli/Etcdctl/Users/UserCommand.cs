using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Users;

/// <summary><c>user</c> and its subcommands, as in etcdctl.</summary>
internal sealed class UserCommand
{
    private readonly Argument<string?> user = Operand.Create("USER", "The user's name.");
    private readonly Argument<string?> role = Operand.Create("ROLE", "The role's name.");
    private readonly Option<bool> detail = new("--detail") { Description = "Shows the permissions of each role." };
    private readonly Option<bool> noPassword = new("--no-password")
    {
        Description = "Creates a user without a password, who logs in with a certificate.",
    };
    private readonly Option<string?> newPassword = new("--new-user-password") { Description = "The new password.", HelpName = "PASSWORD" };

    private readonly Option<bool> interactive = new("--interactive")
    {
        Description = "Asks for the password twice. --interactive=false reads one line of standard input.",
        DefaultValueFactory = _ => true,
    };

    public static Command Create(CommandBinder binder) => new UserCommand().CreateCommand(binder);

    private static async Task ListAsync(AuthCalls run)
    {
        var response = await run.SendAsync(Effect.None, (auth, options) => auth.UserListAsync(new(), options));
        run.PrintNames(response, "Users", response.Users);
    }

    private Command CreateCommand(CommandBinder binder)
    {
        return new("user", "Adds, shows, changes and deletes users.")
        {
            Bind(new("add", "Adds a user, given as USER or USER:PASSWORD.") { user, interactive, newPassword, noPassword }, AddAsync),
            Bind(new("delete", "Deletes a user.") { user }, run => run.ChangeAsync(
                $"User {run[user]} deleted", (auth, options) => auth.UserDeleteAsync(new() { Name = run[user] }, options))),
            Bind(new("get", "Shows a user's roles.") { user, detail }, GetAsync),
            Bind(new("list", "Lists all users."), ListAsync),
            Bind(new("passwd", "Changes a user's password.") { user, interactive, newPassword }, ChangePasswordAsync),
            Bind(new("grant-role", "Grants a role to a user.") { user, role }, run => run.ChangeAsync(
                $"Role {run[role]} is granted to user {run[user]}",
                (auth, options) => auth.UserGrantRoleAsync(new() { User = run[user], Role = run[role] }, options))),
            Bind(new("revoke-role", "Revokes a role from a user.") { user, role }, run => run.ChangeAsync(
                $"Role {run[role]} is revoked from user {run[user]}",
                (auth, options) => auth.UserRevokeRoleAsync(new() { Name = run[user], Role = run[role] }, options))),
        };

        Command Bind(EtcdctlCommand command, Func<AuthCalls, Task> action) => AuthCalls.Bind(binder, command, action);
    }

    private async Task AddAsync(AuthCalls run)
    {
        var request = new AuthUserAddRequest { Name = run[user], Options = new() { NoPassword = run.Parsed.GetValue(noPassword) } };
        if (!request.Options.NoPassword)
        {
            (request.Name, request.Password) =
                string.IsNullOrEmpty(run.Parsed.GetValue(newPassword)) && run[user].Split(':', 2) is [var name, var password]
                    ? (name.Length > 0 ? name : throw EtcdctlFailure.BadArguments("empty user name is not allowed"), password)
                    : (run[user], await ReadPasswordAsync(run));
        }

        await run.ChangeAsync($"User {request.Name} created", (auth, options) => auth.UserAddAsync(request, options));
    }

    private async Task ChangePasswordAsync(AuthCalls run)
    {
        var request = new AuthUserChangePasswordRequest { Name = run[user], Password = await ReadPasswordAsync(run) };
        await run.ChangeAsync("Password updated", (auth, options) => auth.UserChangePasswordAsync(request, options));
    }

    private async Task GetAsync(AuthCalls run)
    {
        var name = run[user];
        var response = await run.SendAsync(Effect.None, (auth, options) => auth.UserGetAsync(new() { Name = name }, options));
        if (!run.Parsed.GetValue(detail))
        {
            run.PrintNames(response, "Roles", response.Roles, [$"User: {name}", string.Join(' ', response.Roles.Prepend("Roles:"))]);
            return;
        }

        run.Printer.WriteLine($"User: {name}");
        foreach (var granted in response.Roles)
        {
            run.Printer.WriteLine("");
            await RoleCommand.GetAsync(run, granted);
        }
    }

    private async Task<string> ReadPasswordAsync(AuthCalls run)
    {
        if (run.Parsed.GetValue(newPassword) is { Length: > 0 } given)
        {
            return given;
        }

        var password = await PromptAsync($"Password of {run[user]}: ", $"with {newPassword.Name}");
        return !run.Parsed.GetValue(interactive)
            || password == await PromptAsync($"Type password of {run[user]} again for confirmation: ", "only once with --interactive=false")
                ? password
                : throw EtcdctlFailure.BadArguments("given passwords are different");

        Task<string> PromptAsync(string prompt, string alternative) =>
            PasswordPrompt.ReadAsync(run.Context.Environment, prompt, alternative, run.CancellationToken);
    }
}
