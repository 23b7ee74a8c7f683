using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>What one watch received: how events are spread over responses may differ, but never within one revision.</summary>
internal sealed class WatchLog
{
    private readonly List<string> lines = [];
    private long lastRevision;

    /// <summary>Begins with the answer to the request.</summary>
    public WatchLog(WatchResponse created)
    {
        Id = created.WatchId;
        IsRefused = created.Canceled;
        Add(created);
    }

    /// <summary>By which the server calls it.</summary>
    public long Id { get; }

    /// <summary>Whether there never was such a watch, or what it asked for is gone.</summary>
    public bool IsRefused { get; private set; }

    /// <summary>How many events there were.</summary>
    public int Events { get; private set; }

    /// <summary>Whether there is nothing more to come.</summary>
    public bool IsEnded { get; private set; }

    /// <summary>One line for the beginning, each event, each oddity, and the end.</summary>
    public string Text => string.Join("\n    ", lines);

    /// <summary>Takes what the server said.</summary>
    public void Add(WatchResponse response)
    {
        if (response.Events.Count > 0 && response.Events[0].Kv.ModRevision == lastRevision)
        {
            lines.Add("(a revision in two answers)");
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
