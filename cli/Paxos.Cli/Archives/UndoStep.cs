using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>
/// One write of <c>paxosctl undo</c>, which reverts a key to an earlier value. It applies only if the key still has the mod revision seen
/// at planning time, so repeating it is harmless.
/// </summary>
/// <param name="SeenRevision">0 if the key did not exist.</param>
/// <param name="Value">Null if the key is to be deleted.</param>
internal sealed record UndoStep(ByteString Key, long SeenRevision, ByteString? Value, long Lease)
{
    /// <summary>The step's approximate size in a request, which contains the key three times.</summary>
    public int Bytes => (3 * Key.Length) + (Value?.Length ?? 0);

    /// <summary>Whether the key already has the target value and lease.</summary>
    /// <param name="current">Null if the key does not exist.</param>
    public bool IsDone(KeyValue? current) => current?.Value == Value && (current?.Lease ?? 0) == Lease;

    public RequestOp ToOperation() => new()
    {
        RequestTxn = new()
        {
            Compare = { new Compare { Key = Key, Target = Compare.Types.CompareTarget.Mod, ModRevision = SeenRevision } },
            Success =
            {
                Value is null
                    ? new RequestOp { RequestDeleteRange = new() { Key = Key } }
                    : new RequestOp { RequestPut = new() { Key = Key, Value = Value, Lease = Lease } },
            },
            Failure = { new RequestOp { RequestRange = new() { Key = Key } } },
        },
    };
}
