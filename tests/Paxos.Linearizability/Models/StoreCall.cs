using Paxos.Linearizability.Text;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Linearizability.Models;

/// <summary>A call of the store, whose answers carry revisions.</summary>
internal sealed record StoreCall : Call
{
    /// <summary>What was asked.</summary>
    public required Operation Operation { get; init; }

    /// <summary>The answer; null unless there is one.</summary>
    public OperationResult? Result { get; init; }

    /// <summary>Whether a read may be served from any state that once was, however old.</summary>
    public bool IsSerializable { get; init; }

    /// <summary>Cluster time at which a decided log executes it, in milliseconds; 0 where no log is known.</summary>
    public long ExecutedAt { get; init; }

    /// <summary>Whether it goes through the log.</summary>
    public bool IsWrite => !OperationRules.IsReadOnly(Operation);

    /// <inheritdoc/>
    public override string ToString() => StoreText.Format(this);
}
