using Grpc.Core;
using Paxos.Api.Network;

namespace Paxos.Node.Tests.Network.Connections;

/// <summary>A real connection leaves a write pending only in a rare race, so the call here is a stand-in.</summary>
public sealed class RequestStreamsTests : IDisposable
{
    private readonly TaskCompletionSource<string> response = new();
    private readonly HeldWriter writer = new();
    private readonly AsyncClientStreamingCall<int, string> call;

    public RequestStreamsTests() => call = new(writer, response.Task, Task.FromResult(Metadata.Empty), () => default, () => [], () => { });

    public void Dispose() => call.Dispose();

    [Fact]
    public async Task A_response_ends_the_sending_although_a_write_stays_pending()
    {
        var sending = call.SendAllAsync(AsyncEnumerable.Range(0, 3));

        response.SetResult("enough");

        Assert.Equal(("enough", 1), (await sending.WaitAsync(TimeLimits.Process), writer.Writes));
    }

    [Theory]
    [InlineData(StatusCode.FailedPrecondition)]
    [InlineData(StatusCode.Cancelled)]
    [InlineData(StatusCode.DeadlineExceeded)]
    public async Task A_failure_of_the_call_ends_the_sending_although_a_write_stays_pending(StatusCode code)
    {
        var sending = call.SendAllAsync(AsyncEnumerable.Range(0, 3));

        response.SetException(new RpcException(new Status(code, "")));

        Assert.Equal(code, (await Assert.ThrowsAsync<RpcException>(() => sending.WaitAsync(TimeLimits.Process))).StatusCode);
    }

    private sealed class HeldWriter : IClientStreamWriter<int>
    {
        public WriteOptions? WriteOptions { get; set; }

        public int Writes { get; private set; }

        public Task WriteAsync(int message)
        {
            Writes++;
            return new TaskCompletionSource().Task;
        }

        public Task CompleteAsync() => Task.CompletedTask;
    }
}
