using System.Runtime.InteropServices;
using Grpc.Core;
using Samples;

// A signal cancels the token, so that the program gives up its lease.
using var stop = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
using var client = Store.Connect();
var program = args switch
{
    ["put", var key, var value] => PutSample.RunAsync(client, key, value, stop.Token),
    ["watch", var prefix] => WatchSample.RunAsync(client, prefix, stop.Token),
    ["lock", var name] => LockSample.RunAsync(client, name, stop.Token),
    ["election", var name, var candidate] => ElectionSample.RunAsync(client, name, candidate, stop.Token),
    ["register", var key, var address] => RegisterSample.RunAsync(client, key, address, stop.Token),
    ["configuration", var prefix] => ConfigurationSample.RunAsync(client, prefix, stop.Token),
    _ => null,
};
if (program is null)
{
    Console.Error.WriteLine(
        "Usage: put KEY VALUE | watch PREFIX | lock NAME | election NAME CANDIDATE | register KEY ADDRESS | configuration PREFIX");
    return 2;
}

try
{
    await program;
}
catch (OperationCanceledException) when (stop.IsCancellationRequested)
{
    // It was asked to stop.
}
catch (RpcException error)
{
    Console.Error.WriteLine(error.Status);
    return 1;
}

return 0;

void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}
