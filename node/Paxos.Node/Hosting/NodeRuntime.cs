using Paxos.Node.EventLoop;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>Runs the startup and shutdown steps that the features have registered. Resolving it opens the roles' disks.</summary>
internal sealed partial class NodeRuntime(
    NodeOptions options,
    HostedRoles roles,
    LoopThread loop,
    IEnumerable<StartupStep> startup,
    IEnumerable<ShutdownStep> shutdown,
    ILogger<NodeRuntime> logger)
{
    public void Start()
    {
        foreach (var step in startup)
        {
            step.Run(roles);
        }

        loop.Start();
        LogStarted(options.Name, string.Join(',', options.Roles), ProgramVersion.Text);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        LogStopping(options.Name);
        foreach (var step in shutdown.OrderBy(step => step.Phase))
        {
            await step.RunAsync(cancellationToken);
        }

        LogStopped(options.Name);
    }

    [LoggerMessage(3101, LogLevel.Information, "{Name} starts as {Roles}, version {Version}.")]
    private partial void LogStarted(string name, string roles, string version);

    [LoggerMessage(3102, LogLevel.Information, "{Name} stops.")]
    private partial void LogStopping(string name);

    [LoggerMessage(3103, LogLevel.Information, "{Name} has stopped.")]
    private partial void LogStopped(string name);
}
