using System.Text;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Access;

/// <summary>The current state of root and of what the spec or the record names. What does not exist is omitted.</summary>
public sealed record AccessState(
    bool IsEnabled, IReadOnlyDictionary<string, IReadOnlyList<KeyGrant>> Roles, IReadOnlyDictionary<string, UserState> Users);

public sealed record UserState(IReadOnlyList<string> Roles, PasswordState Password);

public enum PasswordState
{
    /// <summary>The password is the desired one, or is not managed.</summary>
    Matches,

    /// <summary>The password differs, or cannot be tested because authentication is disabled.</summary>
    Differs,

    /// <summary>The user was added without a password, and so can never have one.</summary>
    Forbidden,
}

/// <summary>A permission in the form of etcd's API.</summary>
/// <param name="RangeEnd">The key after the last; empty for a single key, and a zero byte for no end.</param>
public sealed record KeyGrant(KeyAccess Access, ReadOnlyMemory<byte> Key, ReadOnlyMemory<byte> RangeEnd)
{
    public static KeyGrant From(PermissionSpec permission)
    {
        var key = Encoding.UTF8.GetBytes(permission.Key ?? permission.Prefix ?? "");
        if (key.Length == 0)
        {
            return new(permission.Access, new byte[1], new byte[1]);
        }

        // UTF-8 has no byte 0xFF, so the last one never overflows.
        byte[] end = permission.Key is null ? [.. key[..^1], (byte)(key[^1] + 1)] : [];
        return new(permission.Access, key, end);
    }

    public bool HasRangeOf(KeyGrant other) =>
        Key.Span.SequenceEqual(other.Key.Span) && RangeEnd.Span.SequenceEqual(other.RangeEnd.Span);
}
