using System.Reflection;

namespace Paxos.Node.Settings;

/// <summary>This program's version.</summary>
internal static class ProgramVersion
{
    /// <summary>As <c>--version</c>, the web UI and gossip give it, such as <c>0.1.0</c>.</summary>
    public static string Text { get; } =
        typeof(ProgramVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+')[0];

    /// <summary>Whether the version in <paramref name="text"/> is below <paramref name="than"/>; false if it cannot be parsed.</summary>
    public static bool IsOlder(string text, Version than) => Version.TryParse(text.Split('-', '+')[0], out var parsed) && parsed < than;
}
