using System.Runtime.InteropServices;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Hosts;

const int Usage = 64;
if (args is not [var kubeconfig] || kubeconfig.StartsWith('-'))
{
    Console.Error.WriteLine("usage: Paxos.ControlPlane KUBECONFIG: writes this file when it is ready, and serves until interrupted");
    return Usage;
}

var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, End);
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, End);
try
{
    await using var kubernetes = await LocalKubernetes.StartAsync(definitions: []);
    await using var kubelet = await Kubelet.StartAsync(kubernetes.Api, new StagedPods());
    await kubernetes.WriteKubeconfigAsync(kubeconfig);
    Console.WriteLine($"Serving at {kubernetes.Address}; pods only say that they run. Ctrl-C ends it.");
    await ended.Task;
    return 0;
}
catch (FileNotFoundException missing)
{
    Console.Error.WriteLine(missing.Message);
    return 1;
}

void End(PosixSignalContext context)
{
    context.Cancel = true;
    ended.TrySetResult();
}
