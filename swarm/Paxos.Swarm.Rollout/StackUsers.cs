using System.Security.Cryptography;
using System.Text;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Administration.Security;
using Paxos.Deployment.Access;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>Reconciles a stack's users and roles with the resource, authenticating with root's certificate.</summary>
public sealed class StackUsers(RolloutContext context, PaxosCluster cluster, StackAccess access, StackCalls calls)
{
    public const string RootFile = "root-password";
    public const string Folder = "passwords";

    /// <summary>bcrypt ignores bytes beyond this length, so nodes reject longer passwords.</summary>
    private const int PasswordBytesMax = 72;

    private readonly AuthSpec auth = cluster.Spec.Auth;
    private readonly Dictionary<string, string> passwords = new(StringComparer.Ordinal);

    private string Owner => cluster.Metadata.Name;

    /// <summary>Reads the passwords, which are files because Swarm's secrets cannot be read. A missing one is generated.</summary>
    /// <exception cref="CommandFailure">A file has no password.</exception>
    public void PreparePasswords()
    {
        if (!auth.Enabled)
        {
            return;
        }

        var folder = access.OpenFolder().Root;
        foreach (var (user, file) in ListPasswordFiles(auth, folder))
        {
            passwords[user] = ReadOrCreatePassword(context, user, file);
        }

        auth.AbsentUsers.Select(user => user.Name).ToList().ForEach(DeleteFiles);
    }

    /// <exception cref="CommandFailure">A change is rejected, or the cluster does not become available in time.</exception>
    public Task ApplyAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        // The store may be a restored one, whose passwords a provisional one must not overwrite.
        if (auth.Enabled && File.Exists(access.OpenFolder().ProvisionalFile))
        {
            return Task.CompletedTask;
        }

        var removal = auth.Enabled ? null : "paxosctl auth disable";
        return calls.RunAsync(
            services, "users", "spec.auth", removal, (channel, print) => ChangeAsync(channel, print, []), cancellationToken);

        async Task<bool> ChangeAsync(EndpointChannel channel, Action<string> print, string[] justSet)
        {
            var client = new AccessClient(channel.Invoker, passwords) { JustSet = justSet };
            var state = await client.ReadAsync(auth, cancellationToken);
            var changes = AccessChange.Between(state, auth, Owner);
            foreach (var change in changes)
            {
                if (!change.IsBookkeeping)
                {
                    print($"Users: {PrintableText.FromText(change.Text)}.");
                }

                if (((change as DeleteUser)?.User ?? (change as DiscardPassword)?.User) is { } ended
                    && auth.PresentUsers.All(user => user.Name != ended))
                {
                    DeleteFiles(ended);
                }

                await client.ApplyAsync(change, cancellationToken);
            }

            var others = new AccessOwnership(state, auth, Owner).UsersOfOthers.Select(mark => mark.Name).Distinct().ToList();
            if (auth.Enabled && justSet.Length == 0 && others.Count > 0)
            {
                print($"Users: another resource created {PrintableText.FromText(string.Join(", ", others))}, who keep their access. List "
                    + "them in spec.auth.users to take them over, or with ensure: Absent to delete them.");
            }

            // Setting a password has no effect on a user who was created without one. A second pass, with those users in justSet, detects
            // that and recreates them.
            string[] updatedUsers = [.. changes.OfType<SetPassword>().Select(change => change.User)];
            return justSet.Length > 0 || updatedUsers.Length == 0 || await ChangeAsync(channel, print, updatedUsers);
        }
    }

    // Secret names cannot contain an underscore, so SECRET.KEY never collides with user_NAME.
    public static IEnumerable<(string User, string File)> ListPasswordFiles(AuthSpec auth, string folder) => !auth.Enabled ? [] :
    [
        (AuthSpec.Root, Path.Combine(folder, RootFile)),
        .. from user in auth.PresentUsers
           where user.HasPassword
           let file = user.PasswordSecret is { } secret ? $"{secret.Name}.{secret.Key}" : GeneratedFileOf(user.Name)
           select (user.Name, Path.Combine(folder, Folder, file)),
    ];

    /// <exception cref="CommandFailure">The file has no password.</exception>
    public static string ReadOrCreatePassword(RolloutContext context, string user, string path)
    {
        if (!Path.Exists(path))
        {
            SecretFile.WriteAll((path, RandomNumberGenerator.GetHexString(32, lowercase: true) + "\n"));
            context.Reporter.Warn($"generated the password of {user} in '{path}'.");
        }

        var password = SecretFile.Read($"The password of {user} in", path).Text.TrimEnd('\r', '\n');
        var bytes = Encoding.UTF8.GetByteCount(password);
        return bytes is > 0 and <= PasswordBytesMax ? password : throw CommandFailure.Usage(
            $"The password of {user} must have 1 to {PasswordBytesMax} bytes. '{path}' has {bytes}. Correct it, or remove it to get a "
            + "random one.");
    }

    private static string GeneratedFileOf(string user) => $"user_{user}";

    // If an older resource adds the user again, its former password must not work. The name may come from the store, so it is not a path.
    private void DeleteFiles(string user)
    {
        var folder = access.OpenFolder();
        var pair = folder.User(user);
        string[] files = [Path.Combine(folder.Root, Folder, GeneratedFileOf(user)), pair.CertificateFile, pair.KeyFile];
        files.Where(file => !user.Contains('/') && File.Exists(file)).ToList().ForEach(File.Delete);
    }
}
