using Paxos.Store.Values;

namespace Paxos.Protocol.Tests.Store;

/// <summary>Value files in memory, which a test can look at and damage.</summary>
internal sealed class MemoryValueFiles : IValueFiles
{
    public SortedDictionary<long, List<byte>> Files { get; } = [];

    public IReadOnlyList<(long File, long Bytes)> Found => [.. Files.Select(file => (file.Key, (long)file.Value.Count))];

    public string Failure { get; set; } = "";

    public bool TryRead(long address, Span<byte> value)
    {
        var file = Files.GetValueOrDefault(ValuePlace.FileOf(address), []);
        return file.Skip(ValuePlace.OffsetOf(address)).Take(value.Length).ToArray() is var bytes
            && bytes.Length == value.Length && bytes.AsSpan().TryCopyTo(value);
    }

    public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values)
    {
        if (Failure.Length == 0)
        {
            Files.TryAdd(ValuePlace.FileOf(address), []);
            var file = Files[ValuePlace.FileOf(address)];
            Assert.Equal(file.Count, ValuePlace.OffsetOf(address));
            values.ToList().ForEach(value => file.AddRange(value.Span));
        }

        return Failure;
    }

    public void Sync()
    {
    }

    public void Delete(long file) => Files.Remove(file);
}
