using Paxos.Api.Text;

namespace Paxos.Deployment;

/// <summary>Reads the values of Secrets, which people often create from files as their editors saved them.</summary>
public static class SecretText
{
    /// <summary>Decodes the value as a text file; null if it is none.</summary>
    public static string? Decode(byte[] value) => TextFile.TryRead(value, out var text, out _) ? text : null;
}
