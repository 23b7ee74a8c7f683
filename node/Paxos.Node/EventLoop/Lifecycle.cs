namespace Paxos.Node.EventLoop;

/// <summary>The phases of a graceful shutdown, in order. Each has a timeout, because the cluster also survives a crash.</summary>
internal enum ShutdownPhase
{
    ReportStopping,
    DrainCallers,
    TransferLeadership,
    FlushArchive,
    StopRoles,
    CloseConnections,
}

/// <summary>What a feature starts once the disks and ports are open, before the event loop runs.</summary>
internal sealed record StartupStep(Action<HostedRoles> Run);

/// <summary>What a feature does during a graceful shutdown.</summary>
internal sealed record ShutdownStep(ShutdownPhase Phase, Func<CancellationToken, Task> RunAsync);
