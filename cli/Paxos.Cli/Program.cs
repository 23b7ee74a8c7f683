using System.Runtime.InteropServices;
using Paxos.Api.Threading;
using Paxos.Cli;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Streams;

WorkerThreads.Configure();

// .NET's Console is not used, because it changes the terminal's settings for the programs that follow.
using var outputClosed = new CancellationTokenSource();
using var output = StandardStreams.Output(outputClosed.Cancel);
using var error = StandardStreams.Error();
using var interrupt = new CancellationTokenSource();

// The first signal cancels the command. The second one ends the process.
void OnSignal(PosixSignalContext context)
{
    context.Cancel = !interrupt.IsCancellationRequested;
    interrupt.Cancel();
}

using var interruptRegistration = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);
using var terminateRegistration = PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal);

var start = ProcessArguments.FromCommandLine(args);
var environment = new CommandEnvironment
{
    Input = StandardStreams.Input(),
    HideInput = DescriptorCalls.HideInput,
    Output = output,
    Error = error,
    OutputClosed = outputClosed.Token,
    ProgramPath = start.ProgramPath,
    ErrorIsTerminal = DescriptorCalls.IsTerminal(DescriptorCalls.Error),
    Columns = DescriptorCalls.Columns(DescriptorCalls.Output),
    SkipSystemCas = SystemCas.Skip,
    ReadVariable = Environment.GetEnvironmentVariable,
};
return await new Paxosctl(environment).RunAsync(start.Arguments, interrupt.Token);
