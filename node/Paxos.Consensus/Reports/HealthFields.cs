using System.Buffers.Binary;
using Paxos.Consensus.Starting;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;

namespace Paxos.Consensus.Reports;

/// <summary>Encodes a <see cref="HealthReport"/> as numbered fields. Sizes are in bytes, and timings in microseconds.</summary>
internal static class HealthFields
{
    private const int ConditionsMax = 16;

    public static ByteWriter Health(this ByteWriter writer, HealthReport report) => writer
        .List(report.Conditions, WriteCondition)
        .Field(1, report.IsStoreFull)
        .Field(2, report.IsBeyondMemory)
        .Field(3, report.IsStoreCorrupt)
        .Field(4, report.IsTrimBlocked)
        .Field(5, report.IsSwitchingEpoch)
        .Field(6, (long?)report.RestoreMode)
        .Field(7, report.HasUsers)
        .Field(8, report.Memory?.Bytes)
        .Field(9, (long?)report.Memory?.Source)
        .Field(10, report.DiskBytes)
        .Field(11, report.Reached.Kind == ReportedLimit.None ? null : (long)report.Reached.Kind)
        .Field(12, report.Reached.Kind == ReportedLimit.None ? null : report.Reached.QuotaBytes)
        .Field(13, report.DiskFullIn?.Seconds)
        .Field(14, (long?)report.Replication?.Mode)
        .Field(15, (long?)report.Replication?.Condition)
        .Field(16, report.IsArchiveUnhealthy)
        .Field(17, report.HasUnrestoredBackups)
        .Field(18, report.HasWrongClock)
        .Field(19, report.IsLeaderSlow)
        .Field(20, ToMicroseconds(report.Timings.Sync))
        .Field(21, ToMicroseconds(report.Timings.RoundTrip))
        .Field(22, ToMicroseconds(report.Timings.ElectionTimeout))
        .Field(23, report.Unreached.Hashes.SelectMany(hash => new[] { (byte)(hash & 0xFF), (byte)(hash >> 8) }).ToArray())
        .Field(24, report.HasAskedPartner)
        .Field(25, report.HasRestoreSource)
        .Field(26, report.IsLearnerBusy)
        .Field(27, System.Text.Encoding.UTF8.GetBytes(report.CostlyCaller ?? ""))
        .Field(28, (long?)report.StartWait)
        .Field(29, (long?)report.TrimCopies)
        .Field(30, report.DiskForecastBytes)
        .Field(31, report.AdmitsAnybody)
        .Field(32, report.HearsPartner)
        .EndFields();

    public static HealthReport Health(this ref ByteReader reader)
    {
        var conditions = reader.List(ReadCondition);
        var fields = NumberedFields.Read(ref reader);
        var hashes = fields.Bytes(23).ToArray().Chunk(sizeof(ushort)).Where(hash => hash.Length == sizeof(ushort));
        return new()
        {
            Conditions = new(conditions.OfType<ReportedCondition>().Take(ConditionsMax)),
            IsStoreFull = fields.Flag(1),
            IsBeyondMemory = fields.Flag(2),
            IsStoreCorrupt = fields.Flag(3),
            IsTrimBlocked = fields.Flag(4),
            TrimCopies = fields.Number(29) is >= 1 and <= byte.MaxValue and long copies ? (int)copies : null,
            IsSwitchingEpoch = fields.Flag(5),
            RestoreMode = fields.Choice<ClusterMode>(6),
            StartWait = fields.Choice<StartDecision>(28),
            HasUsers = fields.Flag(7),
            AdmitsAnybody = fields.Flag(31),
            Memory = (Size(8), fields.Choice<MemorySource>(9)) is ( > 0 and long bytes, { } source) ? (bytes, source) : null,
            DiskBytes = Size(10),
            DiskForecastBytes = Size(30),
            Reached = (fields.Choice<ReportedLimit>(11), fields.Number(12)) is ({ } kind, >= 0 and long quota) ? (kind, quota) : default,
            DiskFullIn = ToTime(fields.Number(13)),
            Replication = (fields.Choice<ClusterMode>(14), fields.Choice<ReplicaCondition>(15)) is ({ } mode, { } condition)
                ? (mode, condition)
                : null,
            IsArchiveUnhealthy = fields.Flag(16),
            HasUnrestoredBackups = fields.Flag(17),
            HasWrongClock = fields.Flag(18),
            IsLeaderSlow = fields.Flag(19),
            HasAskedPartner = fields.Flag(24),
            HearsPartner = fields.Flag(32),
            HasRestoreSource = fields.Flag(25),
            IsLearnerBusy = fields.Flag(26),
            CostlyCaller = System.Text.Encoding.UTF8.GetString(fields.Bytes(27).Span),
            Timings = new(Milliseconds(20), Milliseconds(21), Milliseconds(22)),
            Unreached = new(hashes.Select(hash => BinaryPrimitives.ReadUInt16LittleEndian(hash))),
        };

        // Sums and products of sizes must not overflow.
        long? Size(ulong number) => fields.Number(number) is >= 0 and < 1L << 51 and var size ? size : null;

        double? Milliseconds(ulong number) => ReportedTimings.IfPlausible(fields.Number(number) / 1_000.0);
    }

    private static ByteWriter WriteCondition(ByteWriter writer, ReportedCondition condition) => writer
        .Field(1, (long)condition.Kind)
        .Field(2, condition.IsOfClient)
        .Field(3, condition.IsOfWrites)
        .Field(4, condition.Duration?.Seconds)
        .EndFields();

    private static ReportedCondition? ReadCondition(ref ByteReader reader)
    {
        var fields = NumberedFields.Read(ref reader);
        return fields.Choice<NodeCondition>(1) is { } kind
            ? new(kind) { IsOfClient = fields.Flag(2), IsOfWrites = fields.Flag(3), Duration = ToTime(fields.Number(4)) }
            : null;
    }

    private static RoughTime? ToTime(long? seconds) => seconds is { } it ? new RoughTime(it) : null;

    private static long? ToMicroseconds(double? milliseconds) => milliseconds is { } it ? (long)Math.Round(it * 1_000) : null;
}
