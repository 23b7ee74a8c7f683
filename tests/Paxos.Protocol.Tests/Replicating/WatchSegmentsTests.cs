using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Replicating;

public sealed class WatchSegmentsTests
{
    [Fact]
    public void Segments_continue_each_other_and_end_before_the_sources_revision() =>
        Assert.Equal([(1_001, 2_000), (2_001, 3_000), (3_001, 4_000)], AfterOneResponse(SourceKind.Etcd, 100, 4_500).Plan());

    [Theory]
    [InlineData(SourceKind.Etcd, 100, 2_000)]
    [InlineData(SourceKind.Etcd, 100_000, 1_000_000)]
    [InlineData(SourceKind.Paxos, 100, 1_000_000)]
    public void One_watch_serves_a_small_lag_large_values_and_this_store(SourceKind kind, int valueBytes, long sourceRevision) =>
        Assert.Equal([(1_001, null)], AfterOneResponse(kind, valueBytes, sourceRevision).Plan());

    private static WatchSegments AfterOneResponse(SourceKind kind, int valueBytes, long sourceRevision)
    {
        var segments = new WatchSegments(next: 1, kind);
        var value = new byte[valueBytes];
        for (var revision = 1; revision <= 1_000; revision++)
        {
            segments.Add(new KeyValue("k"u8.ToArray(), value, 1, revision, revision), isLast: true, sourceRevision);
        }

        return segments;
    }
}
