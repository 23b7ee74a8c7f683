using System.Globalization;
using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>The recovery point that a user requests from an archive. With no time, revision or slot, it is the newest state.</summary>
public sealed record RestorePoint
{
    public const string Forms =
        "cluster=ID, and one of at=MOMENT, revision=NUMBER, backup=NAME and slot=NUMBER, and timeline=ID, with commas between";

    public ulong? ClusterId { get; init; }

    public uint? Timeline { get; init; }

    /// <summary>The timeline of the running cluster that the command is connected to. It is the default if no other is named.</summary>
    public HistoryId? Running { get; init; }

    /// <summary>The running hash of the log at <see cref="Slot"/>, which tells the cluster's timelines apart.</summary>
    public ChainHash? Hash { get; init; }

    public DateTimeOffset? At { get; init; }

    /// <summary>With <see cref="Slot"/>: replay through that slot, then continue to this revision.</summary>
    public long? Revision { get; init; }

    public Slot? Slot { get; init; }

    /// <summary>The name of a base backup, as in <see cref="BaseName.Title"/>.</summary>
    public string? Backup { get; init; }

    public bool NamesHistory => this is not { ClusterId: null, Timeline: null, Running: null, Backup: null };

    public bool IsNewest => this is { At: null, Revision: null, Slot: null, Backup: null };

    /// <summary>The exact point from which a cluster was restored (its origin).</summary>
    public static RestorePoint Of(Origin origin) =>
        new() { ClusterId = origin.ClusterId, Slot = origin.Slot, Revision = origin.Revision, Hash = new ChainHash(origin.Hash) };

    /// <summary>Reads what <see cref="ToString"/> writes.</summary>
    /// <exception cref="BackupException">The text is malformed.</exception>
    public static RestorePoint Parse(string text)
    {
        var point = new RestorePoint();
        var pairs = text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(it => it.Split('=', 2));
        foreach (var pair in pairs)
        {
            var hasNoTarget = point.IsNewest;
            point = pair switch
            {
                ["cluster", var id] when point.ClusterId is null && Archive.ParseClusterId(id) is { } it => point with { ClusterId = it },
                ["timeline", var id] when point.Timeline is null && HistoryId.ParseTimeline(id) is { } it => point with { Timeline = it },
                ["at", var at] when hasNoTarget => point with { At = Moment.Parse(at, DateTimeOffset.MaxValue.AddYears(-1), zone: null) },
                ["revision", var number] when hasNoTarget && ToNumber(number) is { } it => point with { Revision = it },
                ["slot", var number] when hasNoTarget && ToNumber(number) is { } it => point with { Slot = new((ulong)it) },
                ["backup", { Length: > 0 } name] when hasNoTarget => point with { Backup = name },
                _ => throw new BackupException($"'{text}' must be {Forms}."),
            };
        }

        return point;
    }

    public override string ToString() => string.Join(',', new[]
    {
        ClusterId is { } id ? $"cluster={id:x16}" : null,
        Timeline is { } timeline ? $"timeline={timeline:x8}" : null,
        At is { } at ? $"at={at.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.FFF'Z'}" : null,
        Revision is { } revision ? $"revision={revision}" : null,
        Revision is null && Slot is { } slot ? $"slot={slot}" : null,
        Backup is null ? null : $"backup={Backup}",
    }.OfType<string>());

    private static long? ToNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;
}
