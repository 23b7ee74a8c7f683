using System.Threading.Channels;
using Paxos.Cli;
using Paxos.Cli.Streams;

namespace Paxos.Node.Tests.Cli;

/// <summary>A watch in the background whose lines can be waited for.</summary>
internal sealed class RunningWatch : IDisposable
{
    private readonly CancellationTokenSource interrupt = new(TimeLimits.Process);
    private readonly LineWriter output = new();
    private readonly LineWriter error = new();
    private readonly Task<int> run;

    public RunningWatch(params string[] arguments)
    {
        var environment = new CommandEnvironment
        {
            Input = Stream.Null,
            Output = output,
            Error = error,
            ReadVariable = _ => null,
        };
        run = new Paxosctl(environment).RunAsync(arguments, interrupt.Token);
    }

    public Task<string> NextLineAsync() => output.NextAsync();

    public Task<string> NextErrorAsync() => error.NextAsync();

    public async Task<int> InterruptAsync()
    {
        await interrupt.CancelAsync();
        return await run;
    }

    public void Dispose()
    {
        interrupt.Cancel();
        interrupt.Dispose();
    }

    private sealed class LineWriter : StringWriter
    {
        private readonly Channel<string> lines = Channel.CreateUnbounded<string>();

        public override void WriteLine(string? value) => lines.Writer.TryWrite(value ?? "");

        public override Task WriteLineAsync(string? value)
        {
            WriteLine(value);
            return Task.CompletedTask;
        }

        public async Task<string> NextAsync() => await lines.Reader.ReadAsync().AsTask().WaitAsync(TimeLimits.Process);
    }
}
