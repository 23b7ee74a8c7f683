using System.CommandLine;
using Google.Protobuf;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;
using Paxos.Store;

namespace Paxos.Cli.Archives;

/// <summary>The command-line arguments that select a key, or all keys with a prefix.</summary>
internal sealed class KeyArguments
{
    private readonly Argument<string> key = new("KEY") { Description = "The key, or with --prefix a key prefix." };
    private readonly Option<bool> prefix = new("--prefix") { Description = "All keys that begin with KEY." };
    private readonly Option? optionalWith;

    /// <param name="optionalWith">An option with which the key may be left out, to select all keys.</param>
    public KeyArguments(Command command, Option? optionalWith = null)
    {
        this.optionalWith = optionalWith;
        key.Arity = optionalWith is null ? ArgumentArity.ExactlyOne : ArgumentArity.ZeroOrOne;
        command.Add(key);
        command.Add(prefix);
    }

    public KeySelection Read(ParseResult parsed) => parsed.GetValue(key) switch
    {
        { } text => Select(ByteText.Encode(text), parsed.GetValue(prefix)),
        _ when parsed.GetResult(optionalWith!) is { Implicit: false } => Select(ByteString.Empty, isPrefix: true),
        _ => throw CommandFailure.Usage($"KEY is missing. Only {optionalWith!.Name} needs none. For all keys, give '' --prefix."),
    };

    private static KeySelection Select(ByteString key, bool isPrefix) => (key, isPrefix) switch
    {
        ({ IsEmpty: true }, false) => throw CommandFailure.Usage("KEY must not be empty. For all keys, add --prefix."),
        ({ IsEmpty: true }, true) => new(StoreKey.Smallest, StoreKey.NoEnd),
        _ => new(key, isPrefix ? StoreKey.EndOfPrefix(key) : ByteString.Empty),
    };
}

/// <summary>A key range in the form of etcd's requests.</summary>
internal sealed record KeySelection(ByteString Key, ByteString End)
{
    public static Comparer<ByteString?> Order { get; } =
        Comparer<ByteString?>.Create((one, other) => one!.Span.SequenceCompareTo(other!.Span));

    public bool Contains(ReadOnlySpan<byte> key) => new KeyRange(Key.Memory, End.Memory).Contains(key);

    /// <summary>Reads the cluster's ID and revision. This requires permission to read these keys.</summary>
    public async Task<ResponseHeader> ReadHeaderAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = Key, RangeEnd = End, CountOnly = true };
        return (await context.CallAsync(Effect.None, (channel, it) => channel.Etcd.Keys.RangeAsync(request, it), cancellationToken)).Header;
    }
}
