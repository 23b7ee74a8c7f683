using System.Text.RegularExpressions;
using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>Our etcdctl and <see cref="Etcdctl.Reference"/> at the same node, with nothing masked.</summary>
public sealed partial class FormTests(FilledNode node) : IClassFixture<FilledNode>
{
    private const string Lease = FilledNode.LeaseMark;

    private static readonly string[] Formats = ["simple", "json", "fields", "table", "protobuf"];
    private static readonly bool[] Booleans = [false, true];

    // Their responses stay the same from call to call.
    private static readonly string[] Reads =
    [
        "get a", "get nothing", "get a --prefix", "get a --prefix --limit=1", "get a --prefix --keys-only", "get a --rev=2",
        "get a --print-value-only", "del nothing", "txn", "member list", "endpoint hashkv", "endpoint hashkv --cluster", "alarm list",
        "lease list", "lease timetolive 123", $"lease keep-alive --once {Lease}", "user list", "user get alice", "user get alice --detail",
        "role list", "role get readers",
    ];

    [Fact]
    public async Task Every_form_that_etcdctl_prints_is_printed_alike()
    {
        var version = await Etcdctl.Reference.ReadVersionAsync();
        var commands =
            from read in Reads
            from format in Formats
            from isHex in Booleans
            where !isHex || version >= FirstWithHex(read, format)
            select $"{read} -w {format}{(isHex ? " --hex" : "")}";
        var compared = 0;
        List<string> differences = [];
        foreach (var command in commands)
        {
            // We print some forms that etcdctl refuses.
            if (await node.RunAsync(new SharedForms(Etcdctl.Reference, version), command) is { ExitCode: 0, Output: var expected })
            {
                var found = (await node.RunAsync(new SharedForms(FilledNode.Ours, version), command)).Output;
                differences.AddRange(expected == found ? [] : [$"$ {command}\n{expected}--- found\n{found}"]);
                compared++;
            }
        }

        Assert.True(differences is [], string.Join('\n', differences));
        Assert.InRange(compared, 3 * Reads.Length, int.MaxValue);
    }

    [Fact]
    public async Task Every_command_and_option_in_the_help_of_etcdctl_exists()
    {
        // 'migrate' has left etcdctl, and 'defrag' no longer opens folders. Our help of each command shows what 'options' does.
        // Our completion scripts are those of paxosctl.
        string[] absent = ["migrate", "options", "defrag --data-dir"];
        var root = new Paxosctl(new CommandEnvironment
        {
            Input = Stream.Null,
            Output = TextWriter.Null,
            Error = TextWriter.Null,
            ReadVariable = _ => null,
            ProgramPath = "etcdctl",
        }).Grammar;

        var missing = (await FindMissingAsync(root, [], [])).Except(absent).ToList();

        missing.RemoveAll(name => name.StartsWith("completion ", StringComparison.Ordinal));
        Assert.True(missing is [], string.Join(", ", missing));
    }

    // The expected texts follow the printers of etcdctl 3.7.1.
    [Theory]
    [InlineData("endpoint status", @"^127\S+, \w+, 3\.7\.1, 3\.6\.0, (\S+ k?B), \1, 0%, \S+ .B, true, false, (\d+, ){3}, , false\n$")]
    [InlineData("endpoint status -w table", @"\| STORAGE VERSION \| DB SIZE \| IN USE \| PERCENTAGE NOT IN USE \| +QUOTA +\| IS LEADER")]
    [InlineData("endpoint status -w fields", @"StorageVersion"" : ""3.6.0""\n.*\n""DBSizeInUse"" : \d+\n""DBSizeQuota"" : \d+\n""Leader")]
    [InlineData("endpoint status -w fields", @"\n""DowngradeTargetVersion"" : """"\n""DowngradeEnabled"" : false\n\n$")]
    [InlineData("endpoint hashkv", @"^127\S+, \d+, 5\n$")]
    [InlineData("endpoint hashkv -w fields", @"\n""HashRevision"" : 5\n\n$")]
    [InlineData("member list -w json --hex", @"^\{""header"":\{""cluster_id"":""[0-9a-f]+"",""member_id"":(""\w+"").*\[\{""ID"":\1,")]
    [InlineData("member list -w fields --hex", @"^""ClusterID"" : \w{1,16}\n""MemberID"" : (\w{1,16})\n""RaftTerm.*\n""ID"" : \1\n")]
    [InlineData("member list --consistency=s", ", started, node1, ")]
    [InlineData("get ab -w fields --hex", $@"\n""Lease"" : {Lease}\n")]
    [InlineData("lease list -w fields --hex", $@"\n""ID"" : {Lease}\n")]
    [InlineData("txn -w json", @"\{""Response"":\{""response_range"":")]
    [InlineData("get a --from-key --keys-only --min-mod-rev=4 --max-mod-rev=4", "^ab\n\n$")]
    [InlineData("get a --from-key --keys-only --min-create-rev=2 --max-create-rev=3", "^a\n\n$")]
    [InlineData("del x y --range", "^0\n$")]
    [InlineData("mem l -w json -w simple", ", started, node1, ")]
    [InlineData("--endpoints=http://{self}, endpoint health", @"^127\S+ is healthy.*\nhttp://127\S+ is healthy.*\n$")]
    public async Task What_later_versions_have_changed_is_as_in_the_version_that_we_name(string command, string pattern) =>
        Assert.Matches(pattern.Replace(Lease, node.Lease, StringComparison.Ordinal), await node.SayAsync(command));

    [Fact]
    public async Task A_new_learner_is_called_one()
    {
        var added = await node.SayAsync("member add second --learner --peer-urls=http://127.0.0.1:1");
        await node.SayAsync($"member remove {added.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1]}");

        Assert.Matches(@"^Member +\w+ added as learner to cluster", added);
    }

    [Theory]
    [InlineData("endpoint health", "is unhealthy: failed to commit proposal: ")]
    [InlineData("downgrade validate 3.6", "invalid downgrade target version")]
    [InlineData("downgrade cancel", "no inflight downgrade job")]
    public async Task A_failure_goes_to_standard_error(string command, string message)
    {
        var endpoint = command == "endpoint health" ? $"127.0.0.1:{FreePorts.Take()}" : node.Endpoint;

        var outcome = await FilledNode.Ours.RunAsync(["--endpoints", endpoint, .. command.Split(' ')], "", lines: null);

        Assert.Equal(("", 1), (outcome.Output, outcome.ExitCode));
        Assert.Contains(message, outcome.Error, StringComparison.Ordinal);
    }

    private static Version FirstWithHex(string read, string format) => (read, format) switch
    {
        (_, "fields") => new(3, 6),
        ("member list", "json") => new(3, 5),
        _ => new(3, 0),
    };

    private static async Task<List<string>> FindMissingAsync(System.CommandLine.Command command, string[] path, string[] inherited)
    {
        var help = (await Etcdctl.Reference.RunAsync([.. path, "--help"], "", lines: null)).Output;
        string[] known = [.. inherited, .. command.Options.SelectMany(option => option.Aliases.Append(option.Name))];
        List<string> missing = [.. OptionName().Matches(help).Select(match => match.Groups[1].Value).Except(known).Select(Describe)];
        var listed = CommandName().Matches(help).Select(match => match.Groups[1].Value.Split(' '));
        foreach (var name in listed.Select(words => words[0] == path.FirstOrDefault() ? words[^1] : words[0]).Distinct())
        {
            missing.AddRange(command.Subcommands.FirstOrDefault(child => child.Name == name) is { } found
                ? await FindMissingAsync(found, [.. path, name], known)
                : [Describe(name)]);
        }

        return missing;

        string Describe(string word) => string.Join(' ', [.. path, word]);
    }

    [GeneratedRegex(@"^\s+(?:-\w, )?(--[a-z-]+)", RegexOptions.Multiline)]
    private static partial Regex OptionName();

    // A line of the list of commands: one or two words, and a sentence.
    [GeneratedRegex(@"^(?:\t|  )([a-z][a-z-]*(?: [a-z][a-z-]*)?)\s+[A-Z]", RegexOptions.Multiline)]
    private static partial Regex CommandName();
}
