using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.EventLoop;
using Paxos.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

public sealed class StreamedResponseTests
{
    private const int Slices = 200;

    [Fact]
    public async Task Buffers_are_used_again_but_never_while_their_bytes_are_read()
    {
        using var source = new NumberedSlices();
        using var flow = new StreamedResponse(
            source, new StreamingReservation { Ahead = 3 }, () => throw new InvalidOperationException(), default);

        for (var half = 0; half < 2 * Slices; half++)
        {
            var piece = await flow.ReadAsync(ResponseBudget.SliceBytes / 2);

            // Another response, which takes a free buffer and gives it back.
            var other = SliceBuffers.Rent(ResponseBudget.SliceBytes);
            other.Span.Fill(0xFF);
            SliceBuffers.Return(other);
            Assert.Equal((ResponseBudget.SliceBytes / 2, -1), (piece.Length, piece.Span.IndexOfAnyExcept((byte)(half / 2))));
        }

        Assert.InRange(source.Buffers.Count, 1, Slices - 1);
    }

    private sealed class NumberedSlices : ISliceSource
    {
        public HashSet<Memory<byte>> Buffers { get; } = [];

        public IReadOnlyList<ScanSize> Sizes { get; } = [new(Slices * ResponseBudget.SliceBytes, false, Slices)];

        public Task<OperationResult> ReadAsync(int index, CancellationToken cancellationToken)
        {
            var bytes = SliceBuffers.Rent(ResponseBudget.SliceBytes);
            bytes.Span.Fill((byte)index);
            Buffers.Add(bytes);
            return Task.FromResult<OperationResult>(new SliceResult(bytes, 0));
        }

        public void Dispose()
        {
        }
    }
}
