namespace Paxos.Node.EventLoop;

/// <summary>The phases of a graceful shutdown, in order. Each has a timeout, because the cluster also survives a crash.</summary>
internal enum ShutdownPhase
{
    ReportStopping,
    DrainCallers,
    TransferLeadership,
    // The archive is the continuous backup of the log, like PostgreSQL's WAL archive.
    FlushArchive,
    StopRoles,
    CloseConnections,
}

/// <summary>A subsystem's startup action. It runs once the disks and ports are open, before the event loop starts.</summary>
internal sealed record StartupStep(Action<HostedRoles> Run);

/// <summary>A subsystem's action in one phase of a graceful shutdown.</summary>
internal sealed record ShutdownStep(ShutdownPhase Phase, Func<CancellationToken, Task> RunAsync);
