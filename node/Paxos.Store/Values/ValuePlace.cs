namespace Paxos.Store.Values;

/// <summary>The location of a large value in one learner's value files. Only length and checksum are the same on all learners.</summary>
/// <param name="Address">The file's number and the offset in it; 0 if the value is in no file.</param>
/// <param name="Checksum">The value's CRC-32C, which every read verifies (rule W3 in protocol.md).</param>
public readonly record struct ValuePlace(long Address, int Length, uint Checksum)
{
    /// <summary>A value up to this length is stored inline. The snapshot format depends on it, so it can never change.</summary>
    public const int SmallBytesMax = 256;

    /// <summary>The maximum size of a value file.</summary>
    public const int FileBytesMax = 1 << OffsetBits;

    private const int OffsetBits = 28;

    /// <summary>The number of the file; 0 for none.</summary>
    public long File => FileOf(Address);

    /// <summary>The number of the file that an address lies in.</summary>
    public static long FileOf(long address) => address >> OffsetBits;

    /// <summary>The position of an address in its file.</summary>
    public static int OffsetOf(long address) => (int)(address & (FileBytesMax - 1));

    /// <summary>The address of a file's first byte.</summary>
    public static long StartOf(long file) => file << OffsetBits;

    /// <summary>Whether these are the value's bytes (rule W3).</summary>
    public bool Matches(ReadOnlySpan<byte> bytes) => bytes.Length == Length && ValueChecksum.Append(0, bytes) == Checksum;

    /// <summary>Reads the value, and waits for the disk.</summary>
    /// <returns>Null if the file does not have it, or has other bytes.</returns>
    public byte[]? ReadFrom(IValueFiles files)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(Length);
        return Address != 0 && files.TryRead(Address, bytes) && Matches(bytes) ? bytes : null;
    }
}
