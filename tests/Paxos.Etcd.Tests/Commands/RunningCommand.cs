using System.IO.Pipelines;
using System.Text;
using System.Threading.Channels;
using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Etcd.Tests.Commands;

/// <summary>A run of paxosctl within the tests' process, which a test types to, reads from and interrupts.</summary>
internal sealed class RunningCommand : IAsyncDisposable
{
    private readonly CancellationTokenSource interrupt = new();
    private readonly Pipe input = new();
    private readonly Task<int> run;

    /// <param name="line">As in a transcript. Words in front that begin with ETCDCTL_ are variables.</param>
    public RunningCommand(string endpoints, string line)
    {
        var words = new Transcripts.Command(line, "").Words();
        var variables = words.TakeWhile(word => word.StartsWith("ETCDCTL_", StringComparison.Ordinal))
            .ToDictionary(word => word.Split('=')[0], word => word.Split('=')[1]);
        var environment = new CommandEnvironment
        {
            Input = input.Reader.AsStream(),
            Output = Output,
            Error = Error,
            ErrorIsTerminal = true,
            ReadVariable = variables.GetValueOrDefault,
        };
        run = RunAsync(new Paxosctl(environment), ["--endpoints", endpoints, "--timeout", "60s", .. words.Skip(variables.Count)]);
    }

    public LineWriter Output { get; } = new();

    public LineWriter Error { get; } = new();

    /// <summary>Runs a command that must succeed, and returns its lines with spaces between them.</summary>
    public static async Task<string> OutputOfAsync(string endpoints, string line)
    {
        await using var verb = new RunningCommand(endpoints, line);
        Assert.True(await verb.ExitAsync() == 0, await verb.Error.ReadAsync());
        return await verb.Output.ReadAsync();
    }

    public async Task TypeAsync(string text, Encoding? encoding = null) =>
        await input.Writer.WriteAsync((encoding ?? Encoding.UTF8).GetBytes(text));

    public void CloseInput() => input.Writer.Complete();

    public Task<int> ExitAsync() => run.WaitAsync(TimeLimits.Procedure);

    public async Task<int> InterruptAsync()
    {
        await interrupt.CancelAsync();
        return await ExitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await InterruptAsync();
        interrupt.Dispose();
    }

    private async Task<int> RunAsync(Paxosctl program, string[] arguments)
    {
        using (Output)
        using (Error)
        {
            return await Task.Run(() => program.RunAsync(arguments, interrupt.Token));
        }
    }
}

/// <summary>Hands the lines that are not empty to a test.</summary>
internal sealed class LineWriter : TextWriter
{
    private readonly Channel<string> lines = Channel.CreateUnbounded<string>();
    private readonly StringBuilder line = new();

    public override Encoding Encoding => Encoding.UTF8;

    public override void Write(char value)
    {
        if (value != '\n')
        {
            line.Append(value);
        }
        else if (line.Length > 0)
        {
            lines.Writer.TryWrite(line.ToString());
            line.Clear();
        }
    }

    /// <summary>The next lines, or all up to the end, with spaces between them.</summary>
    public async Task<string> ReadAsync(int count = int.MaxValue) =>
        string.Join(' ', await lines.Reader.ReadAllAsync().Take(count).ToListAsync().AsTask().WaitAsync(TimeLimits.Procedure));

    protected override void Dispose(bool disposing)
    {
        lines.Writer.TryComplete();
        base.Dispose(disposing);
    }
}
