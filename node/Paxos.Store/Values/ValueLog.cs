using Paxos.Primitives;

namespace Paxos.Store.Values;

/// <summary>
/// The append-only log of large values, which are stored separately from their keys: its files and its write queue. A value gets its
/// address as soon as it is queued. File numbers are never reused. Not thread-safe.
/// </summary>
public sealed class ValueLog
{
    // The file numbers reserved for a branch (a log for another thread): a terabyte at the default file size.
    private const int BranchFiles = 1 << 14;

    // Limits one disk write to a few milliseconds.
    private const int RunBytesMax = 4 << 20;

    private readonly int fileBytes;
    private readonly Queue<(long Address, ReadOnlyMemory<byte> Bytes)> writeQueue = new();
    private readonly SortedList<long, long> fileSizes = [];
    private readonly List<ValuePin> pins = [];

    /// <summary>Creates an empty log.</summary>
    /// <param name="fileBytes">A file is closed when it reaches this size.</param>
    public ValueLog(IValueFiles files, int fileBytes)
    {
        Invariant.Check(fileBytes <= ValuePlace.FileBytesMax / 2, $"a value file cannot have {fileBytes} bytes");
        Files = files;
        this.fileBytes = fileBytes;
    }

    /// <summary>The underlying files.</summary>
    public IValueFiles Files { get; }

    /// <summary>Gets each value that a write to the store appends, in the memory that the write has it in, and its address.</summary>
    public Action<ReadOnlyMemory<byte>, long>? OnAdded { get; set; }

    /// <summary>The bytes of all its files, including queued values.</summary>
    public long Bytes { get; private set; }

    /// <summary>The bytes that wait to be written.</summary>
    public long WaitingBytes { get; private set; }

    /// <summary>The bytes that were ever appended.</summary>
    public long AppendedBytes { get; private set; }

    /// <summary>The address of the next value.</summary>
    public long End { get; private set; } = ValuePlace.StartOf(1);

    /// <summary>All values below this address can be read from their files.</summary>
    public long WrittenTo => writeQueue.TryPeek(out var first) ? first.Address : End;

    /// <summary>
    /// A logical clock that shows when a file may be deleted. It advances with each check for files without live values. Pins and views
    /// (immutable copies of the store) record it when they are taken, and need no file that became unused in an earlier generation.
    /// </summary>
    public long Generation { get; set; }

    /// <summary>The generation of the oldest active <see cref="ValuePin"/>; the maximum value if there is none.</summary>
    public long OldestPin
    {
        get
        {
            pins.RemoveAll(pin => pin.IsReleased);
            return pins.Count == 0 ? long.MaxValue : pins[0].Generation;
        }
    }

    /// <summary>The files that nothing more is written to, with their sizes.</summary>
    internal IEnumerable<KeyValuePair<long, long>> Closed => fileSizes.TakeWhile(file => file.Key < ValuePlace.FileOf(WrittenTo));

    /// <summary>Takes over files that were written elsewhere or earlier.</summary>
    public void Adopt(IEnumerable<(long File, long Bytes)> files)
    {
        foreach (var (file, bytes) in files)
        {
            Bytes += fileSizes.TryAdd(file, bytes) ? bytes : 0;
            SkipTo(file + 1);
        }
    }

    /// <summary>Takes over the files of a branch that is no longer written to.</summary>
    public void Adopt(ValueLog branch) => Adopt(branch.fileSizes.Select(file => (file.Key, file.Value)));

    /// <summary>
    /// Creates a branch: a separate log for a store that another thread is loading. It gets its own range of file numbers, so both logs can
    /// write at once. <c>Adopt</c> takes its files over afterwards.
    /// </summary>
    public ValueLog Branch()
    {
        var branch = new ValueLog(Files, fileBytes);
        branch.SkipTo(ValuePlace.FileOf(End) + 1);
        SkipTo(ValuePlace.FileOf(branch.End) + BranchFiles);
        return branch;
    }

    /// <summary>Continues at this file number or a higher one.</summary>
    public void SkipTo(long file) => End = Math.Max(End, ValuePlace.StartOf(file));

    /// <summary>Continues in a later file, unless the log has passed this address already.</summary>
    public void SkipPast(long address) => SkipTo(address < End ? 0 : ValuePlace.FileOf(address) + 1);

    /// <summary>The next value starts a new file.</summary>
    public void CloseFile() => SkipTo(ValuePlace.FileOf(End) + 1);

    /// <summary>Whether the value's file is known and long enough to contain it.</summary>
    public bool Covers(ValuePlace place) => ValuePlace.OffsetOf(place.Address) + place.Length <= fileSizes.GetValueOrDefault(place.File);

    /// <summary>Queues a value and returns its address. The bytes must not change afterwards.</summary>
    internal long Append(ReadOnlyMemory<byte> value)
    {
        var address = End;
        var file = ValuePlace.FileOf(End);
        writeQueue.Enqueue((address, value));
        End += value.Length;
        WaitingBytes += value.Length;
        Bytes += value.Length;
        AppendedBytes += value.Length;
        fileSizes[file] = ValuePlace.OffsetOf(End);
        SkipTo(ValuePlace.OffsetOf(End) >= fileBytes ? file + 1 : file);
        return address;
    }

    /// <summary>The first queued values that are contiguous in one file. They start at <see cref="WrittenTo"/>.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> PeekRun()
    {
        var run = new List<ReadOnlyMemory<byte>>();
        var first = WrittenTo;
        foreach (var (_, bytes) in writeQueue.TakeWhile(value => value.Address - first < RunBytesMax))
        {
            run.Add(bytes);
        }

        return run;
    }

    /// <summary>Removes <paramref name="count"/> written values from the queue.</summary>
    public void OnWritten(int count)
    {
        for (; count > 0; count--)
        {
            WaitingBytes -= writeQueue.Dequeue().Bytes.Length;
        }
    }

    /// <summary>Writes all queued values, blocking on the disk.</summary>
    /// <returns>The error, such as a full disk; empty on success.</returns>
    public string Flush()
    {
        while (PeekRun() is { Count: > 0 } run)
        {
            if (Files.Write(WrittenTo, run) is { Length: > 0 } failure)
            {
                return failure;
            }

            OnWritten(run.Count);
        }

        return string.Empty;
    }

    /// <summary>Forgets a closed file, which its owner deletes.</summary>
    public void Remove(long file) => Bytes -= fileSizes.Remove(file, out var bytes) ? bytes : 0;

    /// <summary>Keeps every file that is in use now or later, until the pin is disposed.</summary>
    public ValuePin Pin()
    {
        pins.Add(new ValuePin(Generation));
        return pins[^1];
    }
}

/// <summary>Prevents the deletion of value files that a reader needs. Any thread may dispose it.</summary>
public sealed class ValuePin(long generation) : IDisposable
{
    private volatile bool isReleased;

    public long Generation => generation;

    public bool IsReleased => isReleased;

    public void Dispose() => isReleased = true;
}
