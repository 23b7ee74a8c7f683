using System.Security.Cryptography;
using Paxos.Api.Status;
using Paxos.Consensus.Starting;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication;

/// <summary>The thread-safe wrapper of the <see cref="Feeder"/>. It also adds the feeder's verdict to the status and the log.</summary>
internal sealed partial class SharedFeeder : IStatusContributor
{
    private readonly Lock gate = new();
    private readonly List<(Pause Pause, TaskCompletionSource Ended)> pauses = [];
    private readonly Feeder feeder;
    private readonly WallClock clock;
    private readonly TimeProvider time;
    private readonly ILogger<SharedFeeder> logger;
    private readonly long startedAt;
    private (ReplicaCondition, StartDecision?) logged = (ReplicaCondition.Primary, null);

    public SharedFeeder(NodeOptions options, NodeMeters meters, TimeProvider time, ILogger<SharedFeeder> logger)
    {
        clock = meters.Clock;
        this.time = time;
        this.logger = logger;
        startedAt = time.GetTimestamp();
        Options = new FeederOptions(options.Name, string.Join(',', options.Replica.Urls))
        {
            ClusterName = $"{options.Tls.ClusterName}@{options.Acceptors.Select(it => it.Address).Min(StringComparer.Ordinal)}",
            EntryBytesMax = Math.Min(options.MaxRequestBytes, StoreLimits.EntryBytesMax),
            QuotaBytes = options.QuotaBytes,
            ComparisonDailyBytes = options.Replica.ComparisonDailyBytes,
            ResyncsWithoutProof = options.Replica.ResyncsWithoutProof,
            LacksCertificateCheck = options.Replica.CertFile is not null
                && (options.Tls.Server?.RequiresCertificate != true || options.Tls.AllowsPlain(PortKind.Client)),
            PartnerWaitMilliseconds = (long?)options.Replica.PartnerWait?.TotalMilliseconds,
            TokenKey = RandomNumberGenerator.GetBytes(AccessTable.TokenKeyBytes),
        };
        feeder = new Feeder(Options);
    }

    public FeederOptions Options { get; }

    /// <summary>0 until the node has joined its cluster.</summary>
    public ulong ClusterId { get; set; }

    /// <summary>Gives the feeder an input, and ends the pauses whose condition holds afterwards.</summary>
    public T Use<T>(Func<Feeder, T> input)
    {
        lock (gate)
        {
            var now = new Instant((long)time.GetElapsedTime(startedAt).TotalMilliseconds);
            feeder.Update(now, clock.ReadDate().Milliseconds, ClusterId);
            var output = input(feeder);
            foreach (var (_, ended) in pauses.Where(it => it.Pause.Until()))
            {
                ended.TrySetResult();
            }

            return output;
        }
    }

    public void Use(Action<Feeder> input) => Use(it =>
    {
        input(it);
        return true;
    });

    public async Task WaitAsync(Pause pause, CancellationToken cancellationToken)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Use(_ => pauses.Add((pause, ended)));
        await ended.Task.WaitAsync(TimeSpan.FromMilliseconds(pause.Milliseconds), time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Use(_ => pauses.RemoveAll(it => it.Ended == ended));
    }

    public NodeStatus AddTo(NodeStatus status)
    {
        var (known, health, mode, start) = Use(it => (it.Known, it.Health, it.Mode, it.Start));
        status = Use(it => status with { HasAskedPartner = it.HasAskedPartner, HearsPartner = it.HearsPartner });
        var isReadOnly = !ModeRules.Of(mode).AcceptsWrites;
        var state = known?.State ?? ReplicaState.Initial;
        if ((health.Condition, start) != logged && known is not null && !Use(it => it.IsAskingPartner))
        {
            logged = (health.Condition, start);
            LogCondition(health.IsHealthy ? LogLevel.Information : LogLevel.Warning, health.Condition, health.Sentence);
        }

        if (state is { IsReplica: false, IsRetired: false, Partner: null } && Options.Source.Length == 0)
        {
            return status;
        }

        var compared = state.Report.Compared;
        return status with
        {
            Warnings = health.IsHealthy ? status.Warnings : [.. status.Warnings, $"Replication: {health.Sentence}."],
            Replica = new ReplicaStatus
            {
                ReadOnly = isReadOnly,
                State = health.Condition.ToString(),
                Healthy = health.IsHealthy,
                Sentence = health.Sentence,
                Source = state.IsReplica ? state.Source : Options.Source,
                Partner = state.Partner?.ToString(),
                PartnerClusterId = state.Partner is { } partner ? $"{partner.ClusterId:x16}" : null,
                Revision = known?.Revision ?? 0,
                SourceRevision = state.IsReplica ? Math.Max(known!.Revision, state.Report.SourceRevision) : 0,
                LagMilliseconds = health.LagMilliseconds,
                ComparedAt = compared.At == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(compared.At),
                ComparedRevision = compared.Revision,
                ComparingKeys = state.Report.ComparingKeys,
                Feeder = state.Feeder,
                Resynchronizing = Use(it => it.IsResynchronizing),
            },
        };
    }

    [LoggerMessage(EventId = 3801, Message = "Replication is in the state {State}: {Sentence}.")]
    private partial void LogCondition(LogLevel level, ReplicaCondition state, string sentence);
}
