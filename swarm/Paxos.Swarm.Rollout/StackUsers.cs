using System.Security.Cryptography;
using System.Text;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Security;
using Paxos.Operator.Api.Access;
using Paxos.Operator.Api.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Reconciles a stack's users and roles with the resource, authenticating with root's certificate.</summary>
internal sealed class StackUsers(CommandContext context, AuthSpec auth, StackAccess access, SwarmHosts hosts, TimeSpan timeout)
{
    /// <summary>bcrypt ignores bytes beyond this length, so nodes reject longer passwords.</summary>
    private const int PasswordBytesMax = 72;

    private readonly Dictionary<string, string> passwords = new(StringComparer.Ordinal);

    /// <summary>Reads the passwords, which are files because Swarm's secrets cannot be read. A missing one is generated.</summary>
    /// <exception cref="CommandFailure">A file has no password.</exception>
    public void ReadPasswords()
    {
        if (!auth.Enabled)
        {
            return;
        }

        Read(AuthSpec.Root, "root-password");
        foreach (var user in auth.PresentUsers.Where(user => user.HasPassword))
        {
            // No Secret's name has an underscore, so the two kinds of files cannot collide.
            var file = user.PasswordSecret is { } given ? $"{given.Name}.{given.Key}" : $"user_{user.Name}";
            Read(user.Name, Path.Combine("passwords", file));
        }
    }

    /// <exception cref="CommandFailure">A change is rejected, or the cluster does not become available in time.</exception>
    public Task ApplyAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        return new StackCalls(context, access, hosts, timeout)
            .RunAsync(services, "users", "spec.auth", (channel, say) => ChangeAsync(channel, say, []), cancellationToken);

        async Task<bool> ChangeAsync(EndpointChannel channel, Action<string> say, string[] justSet)
        {
            var client = new AccessClient(channel.Invoker, passwords) { JustSet = justSet };
            var changes = AccessChange.Between(await client.ReadAsync(auth, cancellationToken), auth);
            foreach (var change in changes)
            {
                say($"Users: {change.Text}.");
                await client.ApplyAsync(change, cancellationToken);
            }

            // A user who was added without a password ignores a new one. The second pass detects that, and adds the user again.
            string[] set = [.. changes.OfType<SetPassword>().Select(change => change.User)];
            return justSet.Length > 0 || set.Length == 0 || await ChangeAsync(channel, say, set);
        }
    }

    private void Read(string user, string file)
    {
        var path = Path.Combine(access.OpenFolder().Root, file);
        if (!Path.Exists(path))
        {
            SecretFile.WriteAll((path, RandomNumberGenerator.GetHexString(32, lowercase: true) + "\n"));
            context.WriteWarning($"generated the password of {user} in '{path}'.");
        }

        var password = SecretFile.Read($"The password of {user} in", path).Text.TrimEnd('\r', '\n');
        var bytes = Encoding.UTF8.GetByteCount(password);
        passwords[user] = bytes is > 0 and <= PasswordBytesMax ? password : throw CommandFailure.Usage(
            $"The password of {user} must have 1 to {PasswordBytesMax} bytes. '{path}' has {bytes}. Correct it, or remove it to get a "
            + "random one.");
    }
}
