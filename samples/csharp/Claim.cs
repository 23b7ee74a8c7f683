using Etcdserverpb;
using Google.Protobuf;

namespace Samples;

/// <summary>The queue behind locks and elections: each contender puts a key under NAME/ with its lease, and the oldest key holds.</summary>
internal sealed class Claim(Session session, ByteString key, long token)
{
    /// <summary>The fencing token: each holder's is higher than those of all before it.</summary>
    public long Token => token;

    /// <summary>Waits until the name is this session's.</summary>
    /// <exception cref="OperationCanceledException">The session has ended, or the key is gone.</exception>
    public static async Task<Claim> AcquireAsync(Session session, string name, string value = "")
    {
        var (client, key) = (session.Client, ByteString.CopyFromUtf8($"{name}/{session.Lease:x}"));

        // A put that is repeated leaves the key's create revision as it is.
        var put = new PutRequest { Key = key, Value = ByteString.CopyFromUtf8(value), Lease = session.Lease };
        await session.RetryAsync(() => client.PutAsync(put, null, Store.Deadline, session.Token));
        var mine = await session.RetryAsync(() => client.GetAsync(new RangeRequest { Key = key }, null, Store.Deadline, session.Token));
        var claim = new Claim(session, key, mine.Kvs is [var pair] ? pair.CreateRevision : throw new OperationCanceledException());
        while (!await session.RetryAsync(() => claim.WaitForTurnAsync(name)))
        {
            // The contender before this one has left; there may be others before that.
        }

        // The key may have been deleted during the wait.
        await claim.GuardedAsync();
        return claim;
    }

    /// <summary>Writes only if the claim still holds when the store executes the write, however long this process was paused.</summary>
    /// <exception cref="OperationCanceledException">It does not hold any more.</exception>
    public Task PutAsync(string target, string value) => GuardedAsync(
        new RequestOp { RequestPut = new() { Key = ByteString.CopyFromUtf8(target), Value = ByteString.CopyFromUtf8(value) } });

    private async Task GuardedAsync(params RequestOp[] operations)
    {
        var request = new TxnRequest
        {
            Compare = { new Compare { Key = key, Target = Compare.Types.CompareTarget.Create, CreateRevision = token } },
            Success = { operations },
        };
        if (!(await session.RetryAsync(() => session.Client.TransactionAsync(request, null, Store.Deadline, session.Token))).Succeeded)
        {
            throw new OperationCanceledException();
        }
    }

    private async Task<bool> WaitForTurnAsync(string name)
    {
        var request = new RangeRequest
        {
            Key = ByteString.CopyFromUtf8($"{name}/"),
            RangeEnd = ByteString.CopyFromUtf8($"{name}0"),
            MaxCreateRevision = token - 1,
            SortTarget = RangeRequest.Types.SortTarget.Create,
            SortOrder = RangeRequest.Types.SortOrder.Descend,
            Limit = 1,
        };
        var before = await session.Client.GetAsync(request, null, Store.Deadline, session.Token);
        if (before.Kvs.Count == 0)
        {
            return true;
        }

        var watch = new WatchCreateRequest { Key = before.Kvs[0].Key, StartRevision = before.Header.Revision + 1 };
        await Follower.WatchAsync(session.Client, watch, session.Token)
            .AnyAsync(answer => answer.Events.Count > 0 || answer.Canceled, session.Token);
        return false;
    }
}
