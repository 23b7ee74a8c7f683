using Paxos.Backup.Etcd;

namespace Paxos.Parsers.Tests.Inputs;

internal static class BoltFiles
{
    public static byte[] Write(IEnumerable<BoltBucket> buckets)
    {
        using var file = new MemoryStream();
        foreach (var piece in new BoltWriter(buckets).EncodeAsync(note: []).ToBlockingEnumerable())
        {
            file.Write(piece.Span);
        }

        return file.ToArray();
    }

    /// <summary>A file that has no name any more, so that it goes with a process that the fuzzer kills.</summary>
    public static FileStream CreateScratch()
    {
        var file = new FileStream(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        File.Delete(file.Name);
        return file;
    }
}
