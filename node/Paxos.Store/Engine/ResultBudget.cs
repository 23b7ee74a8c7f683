namespace Paxos.Store.Engine;

/// <summary>Decides which keys go into the result of one operation. A value is read only if its key was let in.</summary>
/// <remarks>
/// It has two limits. The first truncates the result, and belongs to the replicated state, because sessions record results. The second
/// says how long a result may be for anybody to use it. Beyond that the result is abandoned, and takes no further key.
/// </remarks>
internal sealed class ResultBudget
{
    // The encoding of a key has two lengths, two revisions and a version, each of at least one byte.
    private const int EncodedOverheadBytesMin = 5;

    private long bytesLeft;
    private long usefulBytesLeft;

    /// <summary>Whether a key was left out.</summary>
    public bool IsTruncated { get; private set; }

    /// <summary>Whether the encoded result would have been too long to be of use.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>Starts a result.</summary>
    /// <param name="bytesMax">The size of keys and values, with <see cref="StoreLimits.KeyOverheadBytes"/> each, that truncates it.</param>
    /// <param name="usefulBytesMax">The longest encoding that is of use.</param>
    public ResultBudget Begin(long bytesMax, long usefulBytesMax = long.MaxValue)
    {
        bytesLeft = bytesMax;
        usefulBytesLeft = usefulBytesMax;
        IsTruncated = false;
        IsAbandoned = false;
        return this;
    }

    /// <summary>Whether a key with a value of this length goes into the result.</summary>
    public bool TryTake(int keyBytes, int valueBytes)
    {
        var bytes = (long)keyBytes + valueBytes;
        var fits = bytes + StoreLimits.KeyOverheadBytes <= bytesLeft;
        IsAbandoned |= fits && bytes + EncodedOverheadBytesMin > usefulBytesLeft;
        if (!fits || IsAbandoned)
        {
            IsTruncated = true;
            return false;
        }

        bytesLeft -= bytes + StoreLimits.KeyOverheadBytes;
        usefulBytesLeft -= bytes + EncodedOverheadBytesMin;
        return true;
    }
}
