namespace Paxos.Protocol.Watching;

/// <summary>
/// The memory of one result of a learner. Its keys and values are slices of it, so any one of them keeps all of it alive.
/// </summary>
/// <param name="sharedAboveBytes">A larger batch of events keeps its slices. A smaller one is copied, so the buffer can be freed.</param>
internal sealed class ResultBuffer(long bytes, long sharedAboveBytes)
{
    public long Bytes => bytes;

    public bool IsSharedBy(long batchBytes) => batchBytes > sharedAboveBytes;
}
