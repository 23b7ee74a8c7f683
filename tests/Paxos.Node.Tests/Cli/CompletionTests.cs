using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Node.Tests.Cli;

/// <summary>The candidates that the scripts get. The tests of the packages run the scripts in real shells.</summary>
public sealed class CompletionTests
{
    [Theory]
    [InlineData("paxosctl __complete sn", "snapshot :4")]
    [InlineData("paxosctl __complete local ", "up down status :4")]
    [InlineData("paxosctl __complete localhost 6001 wr", "write :4")]
    [InlineData("paxosctl __complete --endpoints local sn", "snapshot :4")]
    [InlineData("paxosctl __complete local up --fresh --dir", "--directory :4")]
    [InlineData("paxosctl __complete acceptors re", "replace remove :4")]
    [InlineData("paxosctl __complete help check ", "perf datascale :4")]
    [InlineData("paxosctl __complete check perf --load x", "xl :4")]
    [InlineData("paxosctl __complete vers", "version :4")]
    [InlineData("paxosctl __complete get --vers", ":4")]
    [InlineData("paxosctl __complete nodes -o j", "json :4")]
    [InlineData("paxosctl __complete nodes --output=y", "--output=yaml :4")]
    [InlineData("paxosctl __complete get ", ":4")]
    [InlineData("paxosctl __complete snapshot status ", ":0")]
    [InlineData("paxosctl __complete swarm deploy -f ", ":0")]
    [InlineData("kubectl_complete-paxos re", "report restart recover render :4")]
    [InlineData("kubectl_complete-paxos status -w", "-w :4")]
    public async Task The_last_word_is_completed(string line, string expected)
    {
        var words = line.Split(' ');
        using var output = new StringWriter();
        var environment = new CommandEnvironment
        {
            Input = Stream.Null,
            Output = output,
            Error = output,
            ProgramPath = words[0],
            ReadVariable = _ => null,
        };

        var exitCode = await new Paxosctl(environment).RunAsync(words[1..], CancellationToken.None);

        var candidates = output.ToString().TrimEnd().Split('\n').Select(row => row.Split('\t')[0]);
        Assert.Equal((0, expected), (exitCode, string.Join(' ', candidates)));
    }
}
