using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Paxos.Operator.Runtime.Controllers;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Hosting;

/// <summary>
/// Runs an operator: it starts the watches, waits for the lease, and then runs the controllers. To stop, it first stops the controllers and
/// then releases the lease. When it loses the lease, the process exits, because what it has in memory may be wrong from then on.
/// </summary>
internal sealed partial class OperatorHost(
    IEnumerable<IReflector> reflectors,
    IEnumerable<IControllerRunner> runners,
    LeaseElection election,
    Leadership leadership,
    OperatorSettings settings,
    OperatorMetrics metrics,
    TimeProvider time,
    ExitStatus exitStatus,
    IHostApplicationLifetime lifetime,
    ILogger<OperatorHost> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        AddGauges();
        using var running = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        var tasks = reflectors.Select(reflector => reflector.RunAsync(running.Token)).ToList();
        var hasAcquiredLease = false;
        try
        {
            // Sync the caches before acquiring the lease: that may take longer than the lease lasts, and nothing would renew it.
            await WaitForFirstAsync(tasks, Task.WhenAll(reflectors.Select(reflector => reflector.Listed)).WaitAsync(stoppingToken));
            await WaitForFirstAsync(tasks, AcquireLeadershipAsync(stoppingToken));
            hasAcquiredLease = true;
            tasks.AddRange(runners.Select(runner => runner.RunAsync(running.Token)));
            await WaitForFirstAsync(tasks, HoldLeadershipAsync(stoppingToken));

            // Reached only if the leadership was lost.
            exitStatus.Fail();
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // Normal shutdown.
        }
        catch (Exception e)
        {
            LogFailed(e);
            exitStatus.Fail();
        }

        await running.CancelAsync();
        await Task.WhenAll(tasks.Select(WaitForEndAsync));
        if (hasAcquiredLease && settings.LeaderElection && leadership.IsLeading)
        {
            using var timeout = new CancellationTokenSource(settings.RenewDeadline, time);
            await election.ReleaseAsync(timeout.Token);
        }

        lifetime.StopApplication();
    }

    private void AddGauges()
    {
        metrics.AddGauge("paxos_operator_leader", [], () => leadership.IsLeading ? 1 : 0);
        foreach (var reflector in reflectors)
        {
            metrics.AddGauge("paxos_operator_objects", [("resource", reflector.Resource)], () => reflector.Count);
            metrics.AddGauge("paxos_operator_list_age_seconds", [("resource", reflector.Resource)], () => reflector.ListAge.TotalSeconds);
        }
    }

    private Task AcquireLeadershipAsync(CancellationToken cancellationToken)
    {
        if (settings.LeaderElection)
        {
            return election.AcquireAsync(cancellationToken);
        }

        leadership.RecordRenewal(time.GetTimestamp());
        return Task.CompletedTask;
    }

    private Task HoldLeadershipAsync(CancellationToken cancellationToken) => settings.LeaderElection
        ? election.RenewAsync(cancellationToken)
        : Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);

    // Waits for the awaited task, but throws as soon as a background task fails. Background tasks never complete normally.
    private static async Task WaitForFirstAsync(List<Task> tasks, Task awaited) => await await Task.WhenAny([.. tasks, awaited]);

    // Does not throw: the first failure was logged already, and the others follow from the cancellation.
    private static async Task WaitForEndAsync(Task task) => await task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    [LoggerMessage(3401, LogLevel.Critical, "The operator exits because of an unexpected error.")]
    private partial void LogFailed(Exception error);
}

/// <summary>
/// The exit code, which the program returns when its host has stopped. The host itself would exit with 0 after a background service failed.
/// </summary>
public sealed class ExitStatus
{
    public int ExitCode { get; private set; }

    public void Fail() => ExitCode = 1;
}
