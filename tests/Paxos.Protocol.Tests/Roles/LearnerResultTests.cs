using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Views;
using Paxos.Store.Work;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>What a learner builds and sends when many small commands have large results.</summary>
[Trait("Rule", "S8")]
public sealed class LearnerResultTests
{
    private const int Callers = 300;
    private const int ValueBytes = 1_000_000;
    private const long LargeLease = 7;

    private static readonly SessionId Session = SessionId.Of(Slot.First, 0);

    private static readonly Dictionary<string, Func<int, Operation>> Requests = new()
    {
        ["failed swap"] = _ => Transaction([If("k0", KeyField.CreateRevision, Relation.Equal, 0)], [Put("k0", "mine")], Get(0)),
        ["ten gets"] = _ => Transaction([], [Put("marker", ""), .. Enumerable.Range(0, 10).Select(Get)]),
        ["range between writes"] = _ => Transaction([], [Put("ka", ""), Range("k", "l"), Put("kb", "")]),
        ["previous value"] = _ => Put("k0", "") with { KeepsValue = true, ReturnsPrevious = true },
        ["compare and set"] = _ => CompareAndSet("k0", "mine", expectedModRevision: 0),
        ["keys of a lease"] = _ => new TimeToLiveOperation(LargeLease, HasKeys: true),
    };

    private LearnerHarness learner = Start("0.9.0");

    public static TheoryData<string> Kinds { get; } = [.. Requests.Keys];

    public static TheoryData<string> KindsWithOutlines { get; } = [.. Requests.Keys.SkipLast(1)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Results_that_nobody_awaits_are_not_built(string kind)
    {
        var commands = CommandsOf(kind);
        var before = GC.GetAllocatedBytesForCurrentThread();

        RunToEnd(commands);

        // The session records 4 MiB.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Callers * ValueBytes / 10);
    }

    [Theory]
    [MemberData(nameof(KindsWithOutlines))]
    public void Every_caller_gets_a_short_outline_and_gets_it_again_when_it_was_lost(string kind)
    {
        Subscribe(generation: 1);
        var commands = CommandsOf(kind);

        var first = RunToEnd(commands).SelectMany(step => step).ToList();
        var repeated = RunToEnd(commands).SelectMany(step => step).ToList();
        var resubscribed = Subscribe(generation: 2);

        Assert.Equal(Callers, first.Count);
        Assert.All(first, response => Assert.IsType<OutlineResult>(OperationResultCodec.Decode(response.Result)));
        Assert.InRange(first.Max(response => response.Result.Length), 1, 200);
        Assert.Equal(first.Select(Describe), repeated.Select(Describe));
        Assert.Equal(first.Select(Describe), resubscribed.Select(Describe));
    }

    [Fact]
    public void A_learner_that_nobody_awaited_has_the_outlines_for_a_client_node_that_turns_to_it()
    {
        RunToEnd(CommandsOf("ten gets"));

        var responses = Subscribe(generation: 1);

        Assert.Equal(Callers, responses.Count(response => OperationResultCodec.Decode(response.Result) is OutlineResult));
    }

    [Fact]
    public void A_client_node_of_the_last_release_gets_whole_results_and_only_a_few_in_each_step()
    {
        learner = Start("0.8.0");
        Subscribe(generation: 1);

        var steps = RunToEnd(CommandsOf("failed swap")[..40]);

        Assert.Equal(40, steps.Sum(step => step.Count));
        Assert.All(steps, step => Assert.InRange(step.Count, 0, 6));
        Assert.All(steps.SelectMany(step => step), response => Assert.InRange(response.Result.Length, ValueBytes, ValueBytes + 100));
    }

    [Fact]
    public void A_small_result_is_sent_again_although_its_session_was_too_full_to_record_it()
    {
        var nearlyAll = Put("large", new string('v', SessionTable.ResponseBytesMax - (4 * ValueBytes) - 150));
        learner.Do(0, nearlyAll);
        Operation[] filling = [.. "k0 k1 k2 k3 large".Split(' ').Select(key => Transaction([], [Range(key)]))];
        RunToEnd([.. filling.Concat(Enumerable.Repeat(Put("small", ""), 20)).Select(ToCommand)]);

        var last = Subscribe(generation: 1)[^1];

        Assert.IsType<WrittenResult>(OperationResultCodec.Decode(last.Result));
    }

    [Fact]
    public void The_keys_of_an_outline_stay_readable_when_the_same_batch_compacts_them()
    {
        Subscribe(generation: 1);
        var deletion = Delete("k", "l") with { ReturnsPrevious = true };
        var revision = learner.Node.Store.Revision + 1;
        Operation[] writes = [deletion, Put("later", ""), new CompactOperation(revision + 1)];
        var first = RunToEnd([.. writes.Select(ToCommand)]).SelectMany(step => step).First();
        var outline = (OutlineResult)OperationResultCodec.Decode(first.Result);

        var open = new OpenViewOperation(new CutAnswer(deletion, outline.Outline, revision).Scans, SliceBytes: 1 << 16);
        learner.Node.Receive(ClientNode, new Query(1, RequestKind.SerializableRead, Encoded(open)));
        var work = Assert.Single(learner.Node.TakeEffects().All<ViewWork>());

        var view = Assert.IsType<ViewResult>(OperationResultCodec.Decode(work.Run().Result));
        Assert.Equal(10, Assert.Single(view.Sizes).Count);
    }

    private static RangeOperation Get(int number) => Range($"k{number}");

    private static string Describe(CommandResponse response) => $"{response.Key} {Convert.ToHexString(response.Result.Span)}";

    // All are sent before the first response arrives, so none acknowledges another.
    private static Command ToCommand(Operation operation, int index) =>
        new Execute(Session, 1_000 + (ulong)index, 1_000, Encoded(operation));

    private static Command[] CommandsOf(string kind) => [.. Enumerable.Range(0, Callers).Select(Requests[kind]).Select(ToCommand)];

    private static LearnerHarness Start(string clientVersion)
    {
        var context = Context("learner1", Role.Learner);
        var client = new MemberDetails(RoleSet.Of(Role.Client), "client1:1", "", "", clientVersion, 99);
        var member = new Member(ClientNode.Name, client, 1, MemberState.Alive, 0, 0, 0, MemberHints.None);
        context.Membership.Receive(ClientNode.Name, new ExchangeResponse(member, []));
        var started = new LearnerHarness(context, WorkBudget.UsualVisits);
        started.Pass(1);
        started.Do(0, new GrantLeaseOperation(LargeLease, 1_000));
        for (var number = 0; number < 10; number++)
        {
            var longKey = Put($"m{number}".PadRight(100_000), "") with { Lease = LargeLease };
            started.Do(0, Put($"k{number}", new string('v', ValueBytes)), longKey);
            Drain(started.Node);
        }

        return started;
    }

    // The responses of each step.
    private static List<List<CommandResponse>> Drain(Learner node)
    {
        List<List<CommandResponse>> steps = [];
        do
        {
            steps.Add([.. node.Sent<CommandResponses>().SelectMany(message => message.Responses)]);
        }
        while (node.HasPausedBatch);
        return steps;
    }

    private List<List<CommandResponse>> RunToEnd(Command[] commands)
    {
        learner.Run(0, commands);
        return Drain(learner.Node);
    }

    private List<CommandResponse> Subscribe(ulong generation)
    {
        learner.Node.Receive(ClientNode, new SubscribeRequest(generation, ClientIncarnation, [new SubscribedSession(Session, 1_000)]));
        return Drain(learner.Node)[0];
    }
}
