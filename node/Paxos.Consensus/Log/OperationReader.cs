using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>Reads the operations among a batch's first commands. Only rare commands, such as a change of acceptors, allocate.</summary>
public ref struct OperationReader
{
    private ByteReader reader;
    private int commandsLeft;

    /// <param name="commandsMax">How many commands of any kind it looks at.</param>
    /// <exception cref="EncodingException">The bytes are not a batch.</exception>
    public OperationReader(Batch batch, int commandsMax)
    {
        reader = new ByteReader(batch.Bytes);
        if ((BatchKind)reader.Byte() != BatchKind.Noop)
        {
            reader.SignedVarint();
            commandsLeft = Math.Min(reader.Count(), commandsMax);
        }
    }

    /// <summary>Reads the next <see cref="Execute"/>; false if there is none.</summary>
    /// <exception cref="EncodingException">The bytes are not a batch.</exception>
    public bool TryRead(out CommandKey key, out ReadOnlyMemory<byte> operation)
    {
        while (commandsLeft-- > 0)
        {
            var start = reader;
            var kind = (CommandKind)reader.Byte();
            if (kind == CommandKind.Execute)
            {
                key = new CommandKey(reader.Session(), reader.Varint());
                reader.Varint();
                operation = reader.Bytes();
                if (key.Session != ArchiveNote.Session)
                {
                    return true;
                }
            }
            else if (kind == CommandKind.KeepAlive)
            {
                reader.Session();
            }
            else
            {
                reader = start;
                Batch.ReadCommand(ref reader);
            }
        }

        (key, operation) = (default, default);
        return false;
    }
}
