using System.IO.Hashing;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Testing.Store;
using static Paxos.Testing.Roles.RoleFixture;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests;

/// <summary>What sessions record is in snapshots, which learners of two versions compare during an upgrade.</summary>
[Trait("Rule", "S8")]
public sealed class RecordedResultTests
{
    // The number comes from a run on version 0.8.0.
    [Theory]
    [InlineData((int)Awaiter.Nobody)]
    [InlineData((int)Awaiter.ReadsOutlines)]
    [InlineData((int)Awaiter.NeedsWholeResults)]
    public void Sessions_record_what_the_released_version_does_whoever_awaits_the_results(int awaiter)
    {
        var prng = new Prng(5);
        var machine = new StateMachine(long.MaxValue);
        var session = SessionId.Of(Slot.First, 0);
        var hash = new XxHash64();
        var (sequence, acknowledged, forgotten) = (0UL, 1UL, 0);
        machine.Apply(Slot.First, Batch.Of(1, [new OpenSession(1)]));
        foreach (var operation in Fill().Concat(Enumerable.Range(0, 400).Select(_ => Draw(prng))))
        {
            sequence++;
            acknowledged = prng.Chance(0.1) ? sequence : acknowledged;
            var batch = Batch.Of(1, [new Execute(session, sequence, acknowledged, Encoded(operation))]);
            ReceivedResults.Of(machine, At(sequence + 1), batch, (Awaiter)awaiter);
            var recorded = machine.Sessions.ResponsesFrom(session, sequence)[0].Response;
            forgotten += recorded.Span.IndexOf("It was done."u8) >= 0 ? 1 : 0;
            hash.Append(recorded.Span);
        }

        Assert.InRange(forgotten, 50, 350);
        Assert.Equal(0x9910526B585FECB6UL, hash.GetCurrentHashAsUInt64());
    }

    private static IEnumerable<Operation> Fill() =>
    [
        new GrantLeaseOperation(1, 1_000),
        .. Enumerable.Range(0, 10).Select(number => Put($"k{number}", new string('v', 1 << (12 + number)))),
        .. Enumerable.Range(0, 10).Select(number => Put($"x{number}", new string('v', 3_900_000))),
        .. Enumerable.Range(0, 20).Select(number => Put($"m{number}".PadRight(40_000), "") with { Lease = 1 }),
    ];

    private static Operation Draw(Prng prng) => prng.Next(0, 9) switch
    {
        0 => new TimeToLiveOperation(1, HasKeys: true),
        1 => CompareAndSet(Key(prng), "", expectedModRevision: 0),
        2 => Put(Key(prng), "") with { KeepsValue = true, ReturnsPrevious = true },
        3 => Put("small", "") with { ReturnsPrevious = true },
        4 => Transaction([], [Put("y", ""), Range("x", "y", limit: prng.Next(0, 2)), Range("m", "n") with { HasCountOnly = true }]),
        5 => Transaction([], [Put("y", ""), Range(Key(prng), "l") with { IsDescending = prng.Chance(0.5) }]),
        6 => Transaction([], [Delete("small") with { ReturnsPrevious = true }, Transaction([], [Range("m", "n", prng.Next(0, 20))])]),
        _ => Transaction([], [Put("y", ""), Range(Key(prng)), Range(Key(prng))]),
    };

    private static string Key(Prng prng) => $"k{prng.Next(0, 9)}";
}
