using System.Diagnostics;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Work;

namespace Paxos.Protocol.Sessions;

/// <summary>What a client node learns about a command that was applied.</summary>
internal abstract record ApplyResult;

/// <summary>A session was opened for the client node that chose the nonce.</summary>
internal sealed record SessionOpenedResult(ulong Nonce, SessionId Session) : ApplyResult;

/// <summary>The response to a command.</summary>
/// <param name="Visits">The work that it took on this learner.</param>
internal sealed record CommandAppliedResult(CommandResponse Response, long Visits = 0) : ApplyResult;

/// <summary>
/// The replicated state: store, sessions, acceptors and cluster time. Every learner that applies the same batches in the same slots
/// has the same state (Schneider, "Implementing Fault-Tolerant Services", 1990), because nothing here depends on where or when it runs.
/// </summary>
/// <param name="sessionTimeToLiveMilliseconds">An idle session expires after this cluster time.</param>
/// <param name="store">The initial store.</param>
/// <param name="sessions">The initial sessions.</param>
internal sealed class StateMachine(long sessionTimeToLiveMilliseconds, KeyValueStore store, SessionTable sessions)
{
    // The cost of decoding a command, and of recording its response.
    private const int VisitsPerCommand = 4;

    // A session keeps this instead of a response that is too long for it. The text is part of snapshots, and must not change.
    private static readonly ReadOnlyMemory<byte> ForgottenResult = OperationResultCodec.Encode(new FailedResult(
        StoreError.ResultForgotten, "It was done. The answer was too long to be kept for a second question."));

    // Reused for all responses, because most need a few bytes, whereas a new writer allocates several hundred.
    private readonly ByteWriter writer = new();

    /// <summary>The state before the first slot.</summary>
    public StateMachine(long sessionTimeToLiveMilliseconds)
        : this(sessionTimeToLiveMilliseconds, new KeyValueStore(), new SessionTable())
    {
    }

    public KeyValueStore Store { get; } = store;

    public SessionTable Sessions { get; } = sessions;

    public ReconfigurationState Reconfiguration { get; set; } = ReconfigurationState.Initial;

    /// <summary>The replicated clock in milliseconds: the highest leader timestamp among the applied batches.</summary>
    public long ClusterTime => Store.ClusterTime;

    /// <summary>Whether all commands of the batch in progress are executed, and only the sweep remains.</summary>
    public bool IsFreeingMemory { get; private set; }

    /// <summary>Called after each operation with that operation, and after the lease expiry of each batch with null.</summary>
    public Action<Operation?>? OnExecuted { get; set; }

    /// <summary>Applies the batch of a slot.</summary>
    /// <param name="untilRevision">For a restore: the rest of the batch is left out once the store has this revision.</param>
    public IReadOnlyList<ApplyResult> Apply(Slot slot, Batch batch, long untilRevision = long.MaxValue) =>
        Store.Budget.Finish(ApplyInSteps(slot, batch, untilRevision));

    /// <summary>The same within the store's budget. Where it pauses has no effect on the state (rule M7 in protocol.md).</summary>
    public async Resumable<IReadOnlyList<ApplyResult>> ApplyInSteps(Slot slot, Batch batch, long untilRevision = long.MaxValue)
    {
        if (batch.IsNoop)
        {
            return [];
        }

        // Advances cluster time and expires leases.
        await Store.PassTimeInSteps(batch.ClusterTime, untilRevision);
        OnExecuted?.Invoke(null);
        Sessions.Expire(ClusterTime, sessionTimeToLiveMilliseconds);
        var commands = batch.Commands;
        var reconfiguration = Reconfiguration;
        var results = new List<ApplyResult>(commands.Count);
        for (var index = 0; index < commands.Count && Store.Revision < untilRevision; index++)
        {
            await Store.Budget.PauseIfSpent(VisitsPerCommand);
            if (commands[index] is ReconfigurationCommand command)
            {
                reconfiguration = reconfiguration.Apply(slot, command);
            }
            else if (await Run(commands[index], SessionId.Of(slot, index), untilRevision) is { } result)
            {
                results.Add(result);
            }
        }

        // Frees some of the memory of compacted revisions.
        IsFreeingMemory = true;
        await Store.SweepInSteps();
        IsFreeingMemory = false;

        // It is reported together with the last applied slot, so it must not change before a pause.
        Reconfiguration = reconfiguration;
        return results;
    }

    private Resumable<ApplyResult?> Run(Command command, SessionId position, long untilRevision)
    {
        switch (command)
        {
            case OpenSession open:
                Sessions.Open(position, open.Nonce, ClusterTime);
                return new SessionOpenedResult(open.Nonce, position);
            case KeepAlive keepAlive:
                return ToResult(
                    new CommandKey(keepAlive.Session, 0),
                    Sessions.Touch(keepAlive.Session, ClusterTime) ? CommandResponseKind.Executed : CommandResponseKind.SessionExpired);
            case Execute execute:
                // Older learners stop at the command, whatever becomes of its operation.
                Store.RaiseVersion(execute.Version ?? ClusterVersion.Initial);
                return Execute(execute, untilRevision);
            case RaiseClusterVersion raise:
                Store.RaiseVersion(raise.Version);
                return default;
            case KeepValuesApart:
                // Enables key-value separation: large values are stored in value files.
                Store.SeparatesValues = true;
                return default;
            case PassTime or BeginFrom or CommitDate or ArchiveNote:
                // Clock ticks, restore commands, wall-clock timestamps and backup archive messages are handled elsewhere.
                return default;
            default:
                throw new UnreachableException($"No rule to apply {command.GetType().Name}.");
        }
    }

    private async Resumable<ApplyResult?> Execute(Execute command, long untilRevision)
    {
        var key = new CommandKey(command.Session, command.Sequence);
        switch (Sessions.Admit(command.Session, command.Sequence, command.AckedBelow, ClusterTime, out var response))
        {
            case CommandAdmission.Execute:
                var visitsBefore = Store.Budget.Meter.Visits;
                var decoded = Decode(command.Payload, isChosen: true);
                var result = decoded switch
                {
                    ({ } operation, _) => await Store.ApplyInSteps(operation, untilRevision),
                    (_, var failure) => failure!,
                };
                OnExecuted?.Invoke(decoded.Operation);
                writer.Clear();
                response = OperationResultCodec.Encode(result, writer).ToArray();
                Sessions.Record(command.Session, command.Sequence, response, ForgottenResult);
                var visits = Store.Budget.Meter.Visits - visitsBefore;
                return new CommandAppliedResult(new CommandResponse(key, CommandResponseKind.Executed, response), visits);
            case CommandAdmission.Duplicate:
                return new CommandAppliedResult(new CommandResponse(key, CommandResponseKind.Executed, response));
            case CommandAdmission.WindowFull:
                return ToResult(key, CommandResponseKind.WindowFull);
            case CommandAdmission.SessionExpired:
                return ToResult(key, CommandResponseKind.SessionExpired);
            default:
                return null;
        }
    }

    private static CommandAppliedResult ToResult(CommandKey key, CommandResponseKind kind) => new(new CommandResponse(key, kind, default));

    // Malformed bytes give a result, which is the same on every learner. But a later version may have applied an operation that this one
    // does not know, so no learner passes it (rule U3 in protocol.md).
    internal static (Operation? Operation, FailedResult? Failure) Decode(ReadOnlyMemory<byte> bytes, bool isChosen = false)
    {
        try
        {
            return (OperationCodec.Decode(bytes), null);
        }
        catch (EncodingException malformed) when (!isChosen || malformed is not UnsupportedFormatException)
        {
            return (null, new FailedResult(StoreError.Malformed, malformed.Message));
        }
    }
}

/// <summary>The result of a command of a session.</summary>
public enum CommandResponseKind
{
    /// <summary>The command was executed, once.</summary>
    Executed = 1,

    /// <summary>The session does not exist or has expired.</summary>
    SessionExpired = 2,

    /// <summary>The sequence is too far above the acknowledged ones. The command was not executed.</summary>
    WindowFull = 3,
}

/// <summary>The response to one command.</summary>
/// <param name="Kind">Whether it was executed.</param>
/// <param name="Result">The store's encoded result; empty unless executed.</param>
public sealed record CommandResponse(CommandKey Key, CommandResponseKind Kind, ReadOnlyMemory<byte> Result)
{
    /// <summary>The work that the command took; 0 if it was little, or is not known.</summary>
    internal long Visits { get; init; }
}
