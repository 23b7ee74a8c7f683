namespace Paxos.Operator.Tests.Cli;

/// <summary>An output that reports when a word has been written.</summary>
internal sealed class FlushSignalWriter : StringWriter
{
    private readonly string word;
    private readonly TaskCompletionSource spoken = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Waits for a word.</summary>
    public FlushSignalWriter(string word)
    {
        this.word = word;
        NewLine = "\n";
    }

    /// <summary>Ends when it was written.</summary>
    public Task Flushed => spoken.Task.WaitAsync(TimeLimits.Process);

    /// <inheritdoc/>
    public override void Flush()
    {
        if (ToString().Contains(word, StringComparison.Ordinal))
        {
            spoken.TrySetResult();
        }
    }
}
