using System.CommandLine;
using Google.Protobuf;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store;

namespace Paxos.Cli.Archives;

/// <summary>The command-line arguments that select a key, or all keys with a prefix.</summary>
internal sealed class KeyArguments
{
    private readonly Argument<string> key = new("KEY") { Description = "The key, or with --prefix a key prefix." };
    private readonly Option<bool> prefix = new("--prefix") { Description = "All keys that begin with KEY." };

    public KeyArguments(Command command)
    {
        command.Add(key);
        command.Add(prefix);
    }

    public KeySelection Read(ParseResult parsed) => (ByteText.Encode(parsed.GetRequiredValue(key)), parsed.GetValue(prefix)) switch
    {
        ({ IsEmpty: true }, false) => throw CommandFailure.Usage("KEY must not be empty. For all keys, add --prefix."),
        ({ IsEmpty: true }, true) => new(StoreKey.Smallest, StoreKey.NoEnd),
        (var startKey, var isPrefix) => new(startKey, isPrefix ? StoreKey.EndOfPrefix(startKey) : ByteString.Empty),
    };
}

/// <summary>A key range in the form of etcd's requests.</summary>
internal sealed record KeySelection(ByteString Key, ByteString End)
{
    public bool Contains(ReadOnlySpan<byte> key) => new KeyRange(Key.Memory, End.Memory).Contains(key);

    /// <summary>Reads the cluster's ID and revision. This requires permission to read these keys.</summary>
    public async Task<ResponseHeader> ReadHeaderAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = Key, RangeEnd = End, CountOnly = true };
        return (await context.CallAsync(Effect.None, (channel, it) => channel.Etcd.Keys.RangeAsync(request, it), cancellationToken)).Header;
    }
}
