namespace Paxos.Serving.Watching;

/// <summary>
/// Accounts for the buffer of one learner response with watch events. Their keys and values point into it, so any one of them keeps the
/// whole buffer alive.
/// </summary>
/// <param name="sharedAboveBytes">
/// A larger batch of events keeps pointing into the buffer. A smaller one is copied, so the buffer can be freed.
/// </param>
internal sealed class ResultBuffer(long bytes, long sharedAboveBytes)
{
    public long Bytes => bytes;

    public bool IsSharedBy(long batchBytes) => batchBytes > sharedAboveBytes;
}
