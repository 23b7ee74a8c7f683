using System.Globalization;
using System.Text.Json.Nodes;
using k8s.Models;
using Microsoft.Extensions.Logging;
using Paxos.Kubernetes;

namespace Paxos.Operator.Runtime.Hosting;

/// <summary>
/// Elects the instance that may write, by a Lease as Kubernetes' own components do. The client package's LeaderElector cannot be used: it
/// neither releases the lease nor takes a clock.
/// </summary>
internal sealed partial class LeaseElection(
    KubernetesApi api, OperatorSettings settings, Leadership leadership, TimeProvider time, ILogger<LeaseElection> logger)
{
    private static readonly EntityType LeaseType = EntityType.Of<V1Lease>();

    private string observedVersion = "";
    private long observedAt;
    private bool isHeldByOther;

    /// <summary>Waits until this instance holds the lease.</summary>
    public async Task AcquireAsync(CancellationToken cancellationToken)
    {
        while (!await TryAcquireOrRenewAsync(cancellationToken))
        {
            // With jitter, so that instances that started together do not send their requests together.
            await Task.Delay(settings.RetryPeriod * (1 + (0.2 * Random.Shared.NextDouble())), time, cancellationToken);
        }

        LogLeading(settings.Identity);
    }

    /// <summary>Renews the lease. Returns when the leadership is lost.</summary>
    public async Task RenewAsync(CancellationToken cancellationToken)
    {
        while (!leadership.IsExpired)
        {
            await Task.Delay(settings.RetryPeriod, time, cancellationToken);
            if (!await TryAcquireOrRenewAsync(cancellationToken) && isHeldByOther)
            {
                break;
            }
        }

        leadership.End();
        LogLost(settings.Identity);
    }

    /// <summary>Releases the lease, so that another instance need not wait for its expiry. Every write must have ended before.</summary>
    public async Task ReleaseAsync(CancellationToken cancellationToken)
    {
        leadership.End();
        try
        {
            try
            {
                await ClearHolderAsync(cancellationToken);
            }
            catch (ApiServerException e) when (e.IsConflict)
            {
                // A cancelled renewal may have reached the server between the read and the write above, so retry once.
                await ClearHolderAsync(cancellationToken);
            }
        }
        catch (ApiServerException e)
        {
            // The other instances wait until the lease expires, as after a crash.
            LogNotReleased(settings.Identity, e.Message);
        }
    }

    private async Task ClearHolderAsync(CancellationToken cancellationToken)
    {
        if (await FindAsync(cancellationToken) is { } lease && HolderOf(lease) == settings.Identity)
        {
            var spec = (JsonObject)lease["spec"]!;
            spec["holderIdentity"] = "";
            spec["leaseDurationSeconds"] = 1;
            await WriteAsync(HttpMethod.Put, lease, cancellationToken);
            LogReleased(settings.Identity);
        }
    }

    private async Task<bool> TryAcquireOrRenewAsync(CancellationToken cancellationToken)
    {
        // Before the request, so that this instance never believes the lease to last longer than it does.
        var sentAt = time.GetTimestamp();
        try
        {
            using var timeout = new CancellationTokenSource(settings.RenewDeadline, time);
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
            var lease = await FindAsync(linked.Token);
            isHeldByOther = lease is not null && IsHeldByOther(lease);
            if (isHeldByOther)
            {
                return false;
            }

            await WriteAsync(lease is null ? HttpMethod.Post : HttpMethod.Put, BuildLease(lease), linked.Token);
            leadership.RecordRenewal(sentAt);
            return true;
        }
        catch (ApiServerException e)
        {
            LogFailed(settings.Identity, e.Message);
            return false;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            LogFailed(settings.Identity, $"no response within {settings.RenewDeadline.TotalSeconds} s");
            return false;
        }
    }

    // The holder's clock may be wrong, so expiry is measured locally, from when this instance last saw the lease change.
    private bool IsHeldByOther(JsonObject lease)
    {
        var version = (string)lease["metadata"]!["resourceVersion"]!;
        if (version != observedVersion)
        {
            observedVersion = version;
            observedAt = time.GetTimestamp();
        }

        var holder = HolderOf(lease);
        var duration = TimeSpan.FromSeconds(lease["spec"]?["leaseDurationSeconds"]?.GetValue<int>() ?? 0);
        return holder.Length > 0 && holder != settings.Identity && time.GetElapsedTime(observedAt) <= duration;
    }

    private static string HolderOf(JsonObject lease) => (string?)lease["spec"]?["holderIdentity"] ?? "";

    private JsonObject BuildLease(JsonObject? lease)
    {
        var result = (JsonObject?)lease?.DeepClone() ?? new JsonObject
        {
            ["apiVersion"] = LeaseType.GroupVersion,
            ["kind"] = LeaseType.Kind,
            ["metadata"] = new JsonObject { ["name"] = settings.LeaseName, ["namespace"] = settings.Namespace },
        };
        var now = time.GetUtcNow().UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", CultureInfo.InvariantCulture);
        var spec = result["spec"] ??= new JsonObject();
        if (lease is null || HolderOf(lease) != settings.Identity)
        {
            spec["acquireTime"] = now;
            spec["leaseTransitions"] = lease is null ? 0 : (spec["leaseTransitions"]?.GetValue<int>() ?? 0) + 1;
        }

        spec["holderIdentity"] = settings.Identity;
        spec["leaseDurationSeconds"] = (int)settings.LeaseDuration.TotalSeconds;
        spec["renewTime"] = now;
        return result;
    }

    private Task<JsonObject?> FindAsync(CancellationToken cancellationToken) =>
        api.SendUnlessMissingAsync(new ApiRequest(HttpMethod.Get, LeaseType, LeasePath), cancellationToken);

    private string LeasePath => LeaseType.ObjectPath(settings.Namespace, settings.LeaseName);

    private Task<JsonObject> WriteAsync(HttpMethod method, JsonObject lease, CancellationToken cancellationToken)
    {
        var path = method == HttpMethod.Post ? LeaseType.CollectionPath(settings.Namespace) : LeasePath;
        var request = new ApiRequest(method, LeaseType, path) { Query = [("fieldManager", settings.Name)], Body = lease };
        return api.SendAsync(request, cancellationToken);
    }

    [LoggerMessage(3001, LogLevel.Information, "{Identity} has acquired the leader lease.")]
    private partial void LogLeading(string identity);

    [LoggerMessage(3002, LogLevel.Critical, "{Identity} has lost its leadership and exits.")]
    private partial void LogLost(string identity);

    [LoggerMessage(3003, LogLevel.Information, "{Identity} has released the leader lease.")]
    private partial void LogReleased(string identity);

    [LoggerMessage(3004, LogLevel.Warning, "{Identity} could not release the leader lease: {Why}")]
    private partial void LogNotReleased(string identity, string why);

    [LoggerMessage(3005, LogLevel.Warning, "{Identity} could not acquire or renew the lease: {Why}")]
    private partial void LogFailed(string identity, string why);
}
