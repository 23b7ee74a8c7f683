using System.Security.Cryptography;
using System.Text;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging;
using Paxos.Kubernetes;

namespace Paxos.Operator.Runtime.Client;

/// <summary>
/// Writes events. All events with the same uid, reason and type are one object with a count, whatever their messages say, so their number
/// is bounded. An event that repeats within a minute is only counted; the next write includes it.
/// </summary>
public sealed partial class EventRecorder(
    KubernetesClient client, OperatorSettings settings, TimeProvider time, ILogger<EventRecorder> logger)
{
    /// <summary>The maximum number of event series kept in memory. An evicted series costs one extra read of its event.</summary>
    private const int SeriesMax = 4_096;

    private static readonly TimeSpan RepeatInterval = TimeSpan.FromMinutes(1);

    private readonly Lock gate = new();
    private readonly OrderedDictionary<string, Series> seriesByName = [];

    /// <summary>
    /// Publishes an event, to be called once for each transition. A failed write is only logged, because an event must not fail a
    /// reconciliation.
    /// </summary>
    /// <param name="reason">One word for programs, such as <c>ClusterFormed</c>, without numbers or names.</param>
    public async Task PublishAsync(
        IKubernetesObject<V1ObjectMeta> entity,
        string reason,
        string message,
        EventType type = EventType.Normal,
        CancellationToken cancellationToken = default)
    {
        var name = NameOf(entity, reason, type);
        if (!ShouldWrite(name, message, out var pendingCount))
        {
            return;
        }

        try
        {
            var @namespace = entity.Metadata.NamespaceProperty ?? "default";
            var existing = await client.GetAsync<Corev1Event>(name, @namespace, cancellationToken);
            await client.ApplyAsync(Build(entity, name, reason, message, type, pendingCount, existing), cancellationToken);
        }
        catch (Exception e) when (e is ApiServerException or LeadershipLostException)
        {
            LogFailed(reason, ObjectKey.Of(entity).ToString(), e.Message);
        }
    }

    private static string NameOf(IKubernetesObject<V1ObjectMeta> entity, string reason, EventType type)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{entity.Metadata.Uid}\n{reason}\n{type}"));
        return $"{entity.Metadata.Name}.{Convert.ToHexStringLower(hash)[..16]}";
    }

    private Corev1Event Build(
        IKubernetesObject<V1ObjectMeta> entity,
        string name,
        string reason,
        string message,
        EventType type,
        int pendingCount,
        Corev1Event? existing)
    {
        var ticks = time.GetUtcNow().Ticks;
        var now = new DateTime(ticks - (ticks % TimeSpan.TicksPerSecond), DateTimeKind.Utc);
        return new Corev1Event
        {
            Metadata = new V1ObjectMeta { Name = name, NamespaceProperty = entity.Metadata.NamespaceProperty ?? "default" },
            InvolvedObject = new V1ObjectReference
            {
                ApiVersion = entity.ApiVersion,
                Kind = entity.Kind,
                Name = entity.Metadata.Name,
                NamespaceProperty = entity.Metadata.NamespaceProperty,
                Uid = entity.Metadata.Uid,
            },
            Reason = reason,
            Message = message,
            Type = type.ToString(),
            Count = (existing?.Count ?? 0) + pendingCount,
            FirstTimestamp = existing?.FirstTimestamp ?? now,
            LastTimestamp = now,
            Source = new V1EventSource { Component = settings.Name },
            ReportingComponent = settings.Name,
            ReportingInstance = settings.Identity,
        };
    }

    // Counts the event. Returns whether to write it now, together with the events that were counted since the last write.
    private bool ShouldWrite(string name, string message, out int pendingCount)
    {
        lock (gate)
        {
            if (!seriesByName.TryGetValue(name, out var series))
            {
                if (seriesByName.Count >= SeriesMax)
                {
                    seriesByName.RemoveAt(0);
                }

                seriesByName[name] = series = new Series();
            }

            pendingCount = ++series.Pending;
            var isDue = message != series.Message || time.GetUtcNow() - series.WrittenAt >= RepeatInterval;
            if (isDue)
            {
                series.Message = message;
                series.WrittenAt = time.GetUtcNow();
                series.Pending = 0;
            }

            return isDue;
        }
    }

    [LoggerMessage(3201, LogLevel.Warning, "The event {Reason} of {Entity} could not be written: {Why}")]
    private partial void LogFailed(string reason, string entity, string why);

    private sealed class Series
    {
        /// <summary>Events since the last write.</summary>
        public int Pending { get; set; }

        public string Message { get; set; } = "";

        public DateTimeOffset WrittenAt { get; set; }
    }
}

/// <summary>The type of an event, spelled as Kubernetes does.</summary>
public enum EventType
{
    Normal,
    Warning,
}
