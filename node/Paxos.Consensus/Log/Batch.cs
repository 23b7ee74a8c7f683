using System.Buffers.Binary;
using System.IO.Hashing;
using System.Security.Cryptography;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>
/// The value that is chosen in a slot: commands with the leader's cluster time (the replicated clock), or a no-op. It is encoded once, and
/// the same bytes go to acceptors, learners and disks. Two batches are equal if their bytes are.
/// </summary>
public sealed class Batch : IEquatable<Batch>
{
    /// <summary>The maximum number of commands; below 4,096, so that the index fits into a session id.</summary>
    public const int CommandsMax = 2_000;

    private const int UsualCommandBytes = 320;

    private IReadOnlyList<Command>? commands;
    private ulong digest;

    private Batch(ReadOnlyMemory<byte> bytes, long clusterTime, bool isNoop, IReadOnlyList<Command>? commands)
    {
        Bytes = bytes;
        ClusterTime = clusterTime;
        IsNoop = isNoop;
        this.commands = commands;
    }

    /// <summary>The no-op, with which a new leader fills gaps: slots without a vote below the highest slot that has a vote.</summary>
    public static Batch Noop { get; } = new(new byte[] { (byte)BatchKind.Noop }, 0, true, []);

    /// <summary>The encoded batch.</summary>
    public ReadOnlyMemory<byte> Bytes { get; }

    /// <summary>The leader's cluster time in milliseconds; 0 for a no-op.</summary>
    public long ClusterTime { get; }

    /// <summary>Whether it contains no commands.</summary>
    public bool IsNoop { get; }

    /// <summary>The commands, decoded on first use.</summary>
    /// <exception cref="EncodingException">The bytes are not a batch.</exception>
    public IReadOnlyList<Command> Commands => commands ??= DecodeCommands(Bytes);

    /// <summary>The first 64 bits of the bytes' SHA-256, or their XXH3, by the batch's kind. Any thread computes it on first use.</summary>
    public ulong Digest => digest != 0 ? digest : digest = ComputeDigest(Bytes.Span);

    /// <summary>
    /// Frees the decoded commands, which take more memory than the bytes. For batches that are kept after they were applied;
    /// <see cref="Commands"/> decodes them again.
    /// </summary>
    public void ForgetCommands()
    {
        if (!IsNoop)
        {
            commands = null;
        }
    }

    /// <summary>
    /// The wall-clock time of its proposal; null for a no-op, a change of the acceptors, and a batch of a leader before 0.6.0.
    /// </summary>
    /// <exception cref="EncodingException">The bytes are not a batch.</exception>
    public CommitDate? ReadDate()
    {
        var reader = new ByteReader(Bytes);
        if ((BatchKind)reader.Byte() == BatchKind.Noop)
        {
            return null;
        }

        reader.SignedVarint();
        reader.Count();
        return (CommandKind)reader.Byte() == CommandKind.KeepAlive ? CommitDate.From(reader.Session()) : null;
    }

    /// <summary>A batch of <paramref name="commands"/>, at least one and at most <see cref="CommandsMax"/>.</summary>
    public static Batch Of(long clusterTime, IReadOnlyList<Command> commands)
    {
        ArgumentNullException.ThrowIfNull(commands);
        return new Batch(Write(clusterTime, commands).Finish(), clusterTime, false, commands);
    }

    /// <summary>Reads a batch; its commands are decoded when they are needed.</summary>
    /// <exception cref="EncodingException">The bytes are not a batch.</exception>
    public static Batch Decode(ReadOnlyMemory<byte> bytes)
    {
        var reader = new ByteReader(bytes);
        var kind = (BatchKind)reader.Byte();
        switch (kind)
        {
            case BatchKind.Noop:
                reader.ExpectEnd();
                return Noop;
            case BatchKind.Commands or BatchKind.CommandsWithSha256:
                return new Batch(bytes, reader.SignedVarint(), false, null);
            default:
                throw new EncodingException($"A batch's kind must be 1 to 3. It is {kind:D}.");
        }
    }

    /// <inheritdoc/>
    public bool Equals(Batch? other) =>
        other is not null && (ReferenceEquals(this, other) || Bytes.Span.SequenceEqual(other.Bytes.Span));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Batch);

    /// <inheritdoc/>
    public override int GetHashCode() => (int)Digest;

    /// <summary><c>noop</c>, or the size and digest; never the content.</summary>
    public override string ToString() => IsNoop ? "noop" : $"{Bytes.Length}B#{Digest:x16}";

    /// <summary>Encodes a batch with a writer that <see cref="ByteWriter.Gathers"/>.</summary>
    internal static ByteWriter Write(long clusterTime, IReadOnlyList<Command> commands)
    {
        Invariant.Check(commands.Count is > 0 and <= CommandsMax, $"B1: a batch holds 1 to {CommandsMax} commands, not {commands.Count}");
        var writer = new ByteWriter(commands.Count * UsualCommandBytes) { Gathers = true };
        return writer.Kind(BatchKind.Commands).SignedVarint(clusterTime).List(commands, WriteCommand);
    }

    private static ulong ComputeDigest(ReadOnlySpan<byte> bytes)
    {
#pragma warning disable RS0030 // XXH3 does no I/O, although it is in that namespace.
        var value = (BatchKind)bytes[0] == BatchKind.Commands
            ? XxHash3.HashToUInt64(bytes)
            : BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(bytes));
#pragma warning restore RS0030
        return value == 0 ? 1 : value;
    }

    private static ByteWriter WriteCommand(ByteWriter writer, Command command) => command switch
    {
        OpenSession it => writer.Kind(CommandKind.OpenSession).Fixed64(it.Nonce),
        Execute it =>
            writer.Kind(CommandKind.Execute).Session(it.Session).Varint(it.Sequence).Varint(it.AckedBelow).ImmutableBytes(it.Payload),
        KeepAlive it => writer.Kind(CommandKind.KeepAlive).Session(it.Session),
        // Timestamps and archiver messages are encoded as commands of impossible sessions.
        CommitDate it => writer.Kind(CommandKind.KeepAlive).Session(it.Session),
        ArchiveNote it => writer.Kind(CommandKind.Execute).Session(ArchiveNote.Session).Varint(0).Varint(0).ImmutableBytes(it.Payload),
        PassTime => writer.Kind(CommandKind.PassTime),
        ChangeAcceptors it => writer.Kind(CommandKind.ChangeAcceptors).Configuration(it.To).Configuration(it.From),
        EpochStarted it => writer.Kind(CommandKind.EpochStarted).Fixed32(it.Epoch),
        ExpectMembers it => writer.Kind(CommandKind.ExpectMembers).Expected(it),
        BeginFrom it => it.Write(writer.Kind(CommandKind.Restore)),
        KeepValuesApart => writer.Kind(CommandKind.EnableValueSeparation),
        RaiseClusterVersion it => it.Version.Write(writer.Kind(CommandKind.RaiseClusterVersion)),
        _ => throw new System.Diagnostics.UnreachableException($"No encoding for {command.GetType().Name}."),
    };

    internal static Command ReadCommand(ref ByteReader reader)
    {
        var kind = (CommandKind)reader.Byte();
        return kind switch
        {
            CommandKind.OpenSession => new OpenSession(reader.Fixed64()),
            CommandKind.Execute or CommandKind.ExecuteWithUsers or CommandKind.ExecuteAtVersion =>
                ToCommand(new Execute(reader.Session(), reader.Varint(), reader.Varint(), reader.Bytes())),
            CommandKind.KeepAlive => ToCommand(reader.Session()),
            CommandKind.PassTime => new PassTime(),
            CommandKind.ChangeAcceptors => reader.Change(),
            CommandKind.EpochStarted => new EpochStarted(reader.Fixed32()),
            CommandKind.ExpectMembers => reader.Expected(),
            CommandKind.Restore => BeginFrom.Read(ref reader),
            CommandKind.EnableValueSeparation => new KeepValuesApart(),
            CommandKind.RaiseClusterVersion => new RaiseClusterVersion(ClusterVersion.Read(ref reader)),
            _ => throw new UnsupportedFormatException($"A command's kind must be 1 to 12. It is {kind:D}."),
        };
    }

    private static Command ToCommand(Execute execute) =>
        execute.Session == ArchiveNote.Session ? new ArchiveNote(execute.Payload) : execute;

    private static Command ToCommand(SessionId session) => CommitDate.From(session) ?? (Command)new KeepAlive(session);

    private static Command[] DecodeCommands(ReadOnlyMemory<byte> bytes)
    {
        var reader = new ByteReader(bytes);
        reader.Byte();
        reader.SignedVarint();
        var count = reader.Count();
        if (count is 0 or > CommandsMax)
        {
            throw new EncodingException($"A batch must have 1 to {CommandsMax} commands. It has {count}.");
        }

        var decoded = new Command[count];
        for (var index = 0; index < count; index++)
        {
            decoded[index] = ReadCommand(ref reader);
        }

        reader.ExpectEnd();
        return decoded;
    }
}

/// <summary>The first byte of an encoded batch.</summary>
internal enum BatchKind : byte
{
    Noop = 1,

    /// <summary>Only read. It has the same fields, and a slower digest.</summary>
    CommandsWithSha256 = 2,

    /// <summary>The digest is XXH3, because it only has to detect accidents.</summary>
    Commands = 3,
}

/// <summary>The first byte of an encoded command. Kinds 8 and 12 are only read, and mean the same as <see cref="Execute"/>.</summary>
internal enum CommandKind : byte
{
    OpenSession = 1,
    Execute = 2,
    KeepAlive = 3,
    PassTime = 4,
    ChangeAcceptors = 5,
    EpochStarted = 6,
    ExpectMembers = 7,
    ExecuteWithUsers = 8,
    Restore = 9,
    EnableValueSeparation = 10,
    RaiseClusterVersion = 11,
    ExecuteAtVersion = 12,
}
