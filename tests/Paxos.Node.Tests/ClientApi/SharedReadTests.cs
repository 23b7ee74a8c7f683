using System.Threading.Channels;
using Paxos.Node.ClientApi;

namespace Paxos.Node.Tests.ClientApi;

public sealed class SharedReadTests
{
    private readonly Channel<TaskCompletionSource<int>> begun = Channel.CreateUnbounded<TaskCompletionSource<int>>();
    private readonly SharedRead<int> shared;

    public SharedReadTests() => shared = new(() =>
    {
        var read = new TaskCompletionSource<int>();
        begun.Writer.TryWrite(read);
        return read.Task;
    });

    [Fact]
    public async Task Those_who_ask_during_a_read_share_the_next_one()
    {
        Task<int>[] callers = [shared.ReadAsync(default), shared.ReadAsync(default), shared.ReadAsync(default)];

        (await NextAsync()).SetResult(1);
        (await NextAsync()).SetResult(2);

        Assert.Equal("1 2 2", string.Join(' ', await Task.WhenAll(callers).WaitAsync(TimeLimits.Process)));
        Assert.Equal(0, begun.Reader.Count);
    }

    [Fact]
    public async Task A_failure_or_a_cancellation_reaches_only_its_own_callers()
    {
        using var leaving = new CancellationTokenSource();
        var (failed, left, served) = (shared.ReadAsync(default), shared.ReadAsync(leaving.Token), shared.ReadAsync(default));

        await leaving.CancelAsync();
        (await NextAsync()).SetException(new IOException());
        (await NextAsync()).SetResult(2);

        await Assert.ThrowsAsync<IOException>(() => failed);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => left);
        Assert.Equal(2, await served.WaitAsync(TimeLimits.Process));
    }

    [Fact]
    public async Task A_read_that_throws_at_once_does_not_block_the_next()
    {
        var reads = 0;
        var throwing = new SharedRead<int>(() => ++reads == 1 ? throw new IOException() : Task.FromResult(reads));

        await Assert.ThrowsAsync<IOException>(() => throwing.ReadAsync(default));

        Assert.Equal(2, await throwing.ReadAsync(default).WaitAsync(TimeLimits.Process));
    }

    private Task<TaskCompletionSource<int>> NextAsync() => begun.Reader.ReadAsync().AsTask().WaitAsync(TimeLimits.Process);
}
