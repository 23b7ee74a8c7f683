using System.Security.Cryptography;
using System.Text;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>The passwords that root and the listed users should have.</summary>
/// <remarks><c>secrets.Own</c> finds an operator-managed Secret, and <c>secrets.Given</c> a user-provided one.</remarks>
public sealed class UserPasswords
{
    /// <summary>The limit of bcrypt.</summary>
    internal const int BytesMax = 72;

    private readonly SortedDictionary<string, string> byUser = new(StringComparer.Ordinal);
    private readonly List<string> faults = [];

    public UserPasswords(AuthSpec auth, ObservedSecrets secrets)
    {
        if (!auth.Enabled)
        {
            return;
        }

        Add(AuthSpec.Root, new SecretKeyReference { Name = secrets.Names.Root }, secrets.Own(secrets.Names.Root));
        foreach (var user in auth.PresentUsers)
        {
            if (user.PasswordSecret is { } reference)
            {
                Add(TeamUsers.LoginOf(user), reference, secrets.Given(reference.Name));
            }
            else if (user.HasPassword)
            {
                var generated = secrets.Names.OfUser(user.Name);
                Add(TeamUsers.LoginOf(user), new SecretKeyReference { Name = generated }, secrets.Own(generated));
            }
            else if (byUser.TryGetValue(AuthSpec.Root, out var root))
            {
                // This user has only a certificate. The API cannot remove an earlier password, so overwrite it with a value derived from
                // root's password.
                byUser[TeamUsers.LoginOf(user)] = Convert.ToBase64String(
                    HMACSHA256.HashData(Encoding.UTF8.GetBytes(root), Encoding.UTF8.GetBytes(user.Name)));
            }
        }
    }

    /// <summary>The passwords by the names in the store, except for the users in <see cref="Faults"/>.</summary>
    public IReadOnlyDictionary<string, string> ByUser => byUser;

    /// <summary>An error message for each user whose password is missing or invalid.</summary>
    public IReadOnlyList<string> Faults => faults;

    internal static bool IsValid(string password) => Encoding.UTF8.GetByteCount(password) is > 0 and <= BytesMax;

    private void Add(string user, SecretKeyReference reference, StoredSecret? secret)
    {
        var password = secret?.Password(reference.Key) ?? "";
        var bytes = Encoding.UTF8.GetByteCount(password);
        if (IsValid(password))
        {
            byUser[user] = password;
            return;
        }

        faults.Add($"The password of {user} must be a text of 1 to {BytesMax} bytes under the key {reference.Key} of "
            + $"Secret/{reference.Name}. {(secret is null ? "That Secret does not exist" : $"It has {bytes}")}.");
    }
}
