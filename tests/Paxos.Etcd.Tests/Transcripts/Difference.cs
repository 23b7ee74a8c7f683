namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>Shows each command of which two transcripts tell different things.</summary>
internal static class Difference
{
    /// <summary>The commands, each with both endings.</summary>
    public static string Describe(string expected, string actual)
    {
        var pairs = expected.Split("$ ").Zip(actual.Split("$ ")).Where(pair => pair.First != pair.Second);
        return string.Join('\n', pairs.Select(pair => $"--- expected\n{pair.First}--- found\n{pair.Second}"));
    }
}
