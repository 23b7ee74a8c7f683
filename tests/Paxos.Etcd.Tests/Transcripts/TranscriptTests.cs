using System.Text.RegularExpressions;
using Paxos.Etcd.Tests.Commands;
using Paxos.Etcd.Tests.Servers;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>The same scripts by etcdctl with a real etcd and with ours, and by paxosctl.</summary>
public sealed partial class TranscriptTests
{
    [Theory]
    [InlineData("put")]
    [InlineData("get")]
    [InlineData("del")]
    [InlineData("txn")]
    [InlineData("watch")]
    [InlineData("lease")]
    [InlineData("compaction")]
    [InlineData("locks")]
    [InlineData("cluster")]
    [InlineData("maintenance")]
    public async Task Etcdctl_finds_here_what_it_finds_at_etcd(string topic)
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var subject = await Subject.StartAsync();

        await CompareAsync(topic, (new Etcdctl(), etcd.Endpoint), (new Etcdctl(), subject.Endpoint), transcript => transcript);
    }

    [Theory]
    [InlineData("txn")]
    [InlineData("watch")]
    [InlineData("lease")]
    [InlineData("locks")]
    public async Task Three_nodes_answer_as_one(string topic)
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var subject = await PaxosServer.StartAsync(processes: 3);

        // etcdctl distributes its calls over all members, so any of them may respond.
        await CompareAsync(
            topic,
            (new Etcdctl(), etcd.Endpoint),
            (new Etcdctl(), string.Join(',', subject.Endpoints)),
            transcript => AnyId().Replace(transcript, "id"));
    }

    [Theory]
    [InlineData("put")]
    [InlineData("get")]
    [InlineData("del")]
    [InlineData("txn")]
    [InlineData("watch")]
    [InlineData("lease")]
    [InlineData("compaction")]
    [InlineData("cluster")]
    [InlineData("members")]
    [InlineData("mistakes")]
    [InlineData("tools")]
    [InlineData("users")]
    public async Task Paxosctl_says_what_etcdctl_says(string topic)
    {
        await using var first = await LoginTests.StartEtcdAsync();
        await using var second = await LoginTests.StartEtcdAsync();
        var version = await Etcdctl.Reference.ReadVersionAsync();

        await CompareAsync(
            topic,
            (new SharedForms(Etcdctl.Reference, version), first.Endpoint),
            (new SharedForms(new PaxosctlProgram(), version), second.Endpoint),
            WithoutOwnWords);
    }

    private static async Task CompareAsync(
        string topic,
        (IProgram Program, string Endpoint) reference,
        (IProgram Program, string Endpoint) subject,
        Func<string, string> comparable)
    {
        var script = Command.ReadAll(
            Path.Combine(Repository.Root, "tests", "Paxos.Etcd.Tests", "Transcripts", "Scripts", $"{topic}.txt"));

        var transcripts = await Task.WhenAll(
            Transcript.RunAsync(script, reference.Program, reference.Endpoint),
            Transcript.RunAsync(script, subject.Program, subject.Endpoint));

        var expected = comparable(transcripts[0]);
        var actual = comparable(transcripts[1]);
        Assert.True(expected == actual, Difference.Describe(expected, actual));
    }

    // Each program has its own messages for a wrong command. The server's message and the exit code must be the same.
    private static string WithoutOwnWords(string transcript) => Error().Replace(Additions().Replace(transcript, ""), "Error: $1");

    // etcdctl 3.4 does not print the time of a defragmentation, nor any warning. Later ones warn before they delete a range.
    [GeneratedRegex(@"(?<=\])\. took .*|(paxosctl: warning: |In etcd v3.6, the operation will be suspended|Warning: Keys between).*\n")]
    private static partial Regex Additions();

    [GeneratedRegex(@"\bid\d+\b")]
    private static partial Regex AnyId();

    [GeneratedRegex(@"^(?:Error|paxosctl): (?:.*?(etcdserver: [^).\n]*))?.*$", RegexOptions.Multiline)]
    private static partial Regex Error();
}
