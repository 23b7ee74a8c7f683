using System.Runtime.InteropServices;
using Paxos.Chaos;
using Paxos.Chaos.Aging;
using Paxos.Chaos.Planted;
using Paxos.Processes.Isolation;

ChaosArguments arguments;
try
{
    arguments = ChaosArguments.Parse(args);
}
catch (FormatException wrong)
{
    Console.Error.WriteLine(wrong.Message);
    Console.Error.WriteLine(ChaosArguments.Usage);
    return 2;
}

using var stopping = new CancellationTokenSource();
void Stop(PosixSignalContext context)
{
    // The signal only cancels the run, which then removes what it created.
    context.Cancel = true;
    stopping.Cancel();
}

using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);
var progress = new Progress(Console.Out);
return await (arguments switch
{
    { PlantsBugs: true } => PlantedBugs.RunAsync(progress, stopping.Token),
    { IsAging: true } => new AgingRun(arguments, progress).RunAsync(stopping.Token),
    _ => ChaosRun.RunAsync(arguments, progress, stopping.Token),
});
