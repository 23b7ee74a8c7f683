using System.CommandLine;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Deployment.Resource;

namespace Paxos.Cli.Etcdctl.Users;

/// <summary><c>auth enable|disable|status</c>, as in etcdctl.</summary>
internal static class AuthCommand
{
    public static Command Create(CommandBinder binder) => new("auth", "Switches authentication on or off.")
    {
        AuthCalls.Bind(binder, new("enable", "Enables authentication. The user root must exist first."), EnableAsync),
        AuthCalls.Bind(binder, new("disable", "Turns off all access checks. Users and roles are kept."), DisableAsync),
        AuthCalls.Bind(binder, new("status", "Shows whether authentication is on."), StatusAsync),
    };

    private static async Task EnableAsync(AuthCalls run)
    {
        const string Root = AuthSpec.Root;
        try
        {
            await run.SendAsync(Effect.Changes, (auth, options) => auth.AuthEnableAsync(new(), options));
        }
        catch (CommandFailure failure) when (failure.Message.Contains("root user does not have root role", StringComparison.Ordinal))
        {
            if (!(await run.SendAsync(Effect.None, (auth, options) => auth.RoleListAsync(new(), options))).Roles.Contains(Root))
            {
                await run.SendAsync(Effect.Changes, (auth, options) => auth.RoleAddAsync(new() { Name = Root }, options));
            }

            await run.SendAsync(Effect.Changes, (auth, options) => auth.UserGrantRoleAsync(new() { User = Root, Role = Root }, options));
            await run.SendAsync(Effect.Changes, (auth, options) => auth.AuthEnableAsync(new(), options));
        }

        run.Printer.WriteLine("Authentication Enabled");
        if (run.Context.Endpoints.Any(endpoint => !endpoint.UsesTls))
        {
            run.Context.WriteWarning(
                "warning: this connection is plaintext, so passwords and tokens can be read on the way. See 'paxosctl help tls create'.");
        }
    }

    private static async Task DisableAsync(AuthCalls run)
    {
        await run.SendAsync(Effect.Changes, (auth, options) => auth.AuthDisableAsync(new(), options));
        run.Printer.WriteLine("Authentication Disabled");
    }

    private static async Task StatusAsync(AuthCalls run)
    {
        var status = await run.SendAsync(Effect.None, (auth, options) => auth.AuthStatusAsync(new(), options));
        run.Print(status, [$"Authentication Status: {GoText.Boolean(status.Enabled)}", $"AuthRevision: {status.AuthRevision}"], fields =>
        {
            fields.Add("Enabled", status.Enabled);
            fields.Add("AuthRevision", status.AuthRevision);
        });
    }
}
