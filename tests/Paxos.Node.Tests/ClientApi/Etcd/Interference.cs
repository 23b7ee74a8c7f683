using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>Writes of another client at an exact point of a call that makes several requests.</summary>
internal static class Interference
{
    /// <summary>Applies the writes just before the next operation of a type.</summary>
    public static void ApplyBefore<TOperation>(this StoreRole role, params Operation[] writes) => role.Instead = (request, operation) =>
    {
        if (operation is TOperation)
        {
            role.Instead = null;
            foreach (var write in writes)
            {
                var writer = new ByteWriter();
                OperationCodec.Encode(write, writer);
                role.Take(request with { Kind = RequestKind.Write, Operation = writer.ToArray() });
            }
        }

        return null;
    };
}
