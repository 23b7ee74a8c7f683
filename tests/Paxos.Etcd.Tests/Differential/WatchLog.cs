using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>What one watch received: how events are spread over responses may differ, but never within one revision.</summary>
internal sealed class WatchLog
{
    private readonly List<string> lines = [];
    private long lastRevision;
    private long progress;

    /// <summary>Begins with the answer to the request.</summary>
    public WatchLog(WatchResponse created)
    {
        Id = created.WatchId;
        IsRefused = created.Canceled;
        progress = created.Header?.Revision ?? 0;
        Add(created);
    }

    /// <summary>By which the server calls it.</summary>
    public long Id { get; }

    /// <summary>Whether there never was such a watch, or what it asked for is gone.</summary>
    public bool IsRefused { get; private set; }

    /// <summary>How many events there were.</summary>
    public int Events { get; private set; }

    /// <summary>How many reports of progress there were.</summary>
    public int Reports { get; private set; }

    /// <summary>Whether there is nothing more to come.</summary>
    public bool IsEnded { get; private set; }

    /// <summary>One line for the beginning, each event, each oddity, and the end.</summary>
    public string Text => string.Join("\n    ", lines);

    /// <summary>Takes a report of progress. Servers differ in when they send one, so only one that goes back leaves a line.</summary>
    public void AddProgress(long revision)
    {
        var reached = Math.Max(progress, lastRevision);
        if (revision < reached)
        {
            lines.Add($"(progress {revision} after revision {reached})");
        }

        progress = Math.Max(reached, revision);
        Reports++;
    }

    /// <summary>Takes what the server said.</summary>
    public void Add(WatchResponse response)
    {
        if (response.Events.Count > 0 && response.Events[0].Kv.ModRevision == lastRevision)
        {
            lines.Add("(a revision in two answers)");
        }

        if (Reports > 0 && response.Events.Count > 0 && response.Events[0].Kv.ModRevision <= progress)
        {
            lines.Add($"(an event after progress {progress})");
        }

        Events += response.Events.Count;
        lines.AddRange(response.Events.Select(MessageText.Format));
        lastRevision = response.Events.Count > 0 ? response.Events[^1].Kv.ModRevision : lastRevision;
        IsEnded |= response.Canceled;
        IsRefused |= response.CompactRevision != 0;
        response.Events.Clear();
        response.Header = null;
        if (response.Created || response.Canceled)
        {
            lines.Add(MessageText.Format(response));
        }
    }
}
