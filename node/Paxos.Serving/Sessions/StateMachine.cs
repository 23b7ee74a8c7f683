using System.Diagnostics;
using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Serving.Sessions;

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

    private readonly ResultRecorder results = new(store, sessions);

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

    /// <summary>Applies the batch of a slot, and drops the results.</summary>
    /// <param name="untilRevision">For a restore: the rest of the batch is left out once the store has this revision.</param>
    public void Apply(Slot slot, Batch batch, long untilRevision = long.MaxValue) =>
        Store.Budget.Finish(ApplyInSteps(slot, batch, NoResultReceiver.Instance, untilRevision));

    /// <summary>
    /// Applies the batch of a slot within the store's budget. Neither the pauses (rule M7 in protocol.md) nor the receiver have an effect
    /// on the state.
    /// </summary>
    /// <returns>The number of commands.</returns>
    public async Resumable<int> ApplyInSteps(Slot slot, Batch batch, IResultReceiver receiver, long untilRevision = long.MaxValue)
    {
        if (batch.IsNoop)
        {
            return 0;
        }

        // Advances cluster time and expires leases.
        await Store.PassTimeInSteps(batch.ClusterTime, untilRevision);
        OnExecuted?.Invoke(null);
        Sessions.Expire(ClusterTime, sessionTimeToLiveMilliseconds);
        var commands = batch.Commands;
        var reconfiguration = Reconfiguration;
        for (var index = 0; index < commands.Count && Store.Revision < untilRevision; index++)
        {
            await Store.Budget.PauseIfSpent(VisitsPerCommand);
            switch (commands[index])
            {
                case Execute command:
                    if (await Execute(command, receiver, untilRevision) is { } response)
                    {
                        receiver.OnResponse(response);
                    }

                    break;
                case ReconfigurationCommand command:
                    reconfiguration = reconfiguration.Apply(slot, command);
                    break;
                case var command:
                    Run(command, SessionId.Of(slot, index), receiver);
                    break;
            }
        }

        // Frees some of the memory of compacted revisions.
        IsFreeingMemory = true;
        await Store.SweepInSteps();
        IsFreeingMemory = false;

        // It is reported together with the last applied slot, so it must not change before a pause.
        Reconfiguration = reconfiguration;
        return commands.Count;
    }

    private void Run(Command command, SessionId position, IResultReceiver receiver)
    {
        switch (command)
        {
            case OpenSession open:
                Sessions.Open(position, open.Nonce, ClusterTime);
                receiver.OnSessionOpened(open.Nonce, position);
                break;
            case KeepAlive keepAlive:
                var exists = Sessions.Touch(keepAlive.Session, ClusterTime);
                var kind = exists ? CommandResponseKind.Executed : CommandResponseKind.SessionExpired;
                receiver.OnResponse(new CommandResponse(new CommandKey(keepAlive.Session, 0), kind, default));
                break;
            case RaiseClusterVersion raise:
                Store.RaiseVersion(raise.Version);
                break;
            case KeepValuesApart:
                // Enables key-value separation: large values are stored in value files.
                Store.SeparatesValues = true;
                break;
            case PassTime or BeginFrom or CommitDate or ArchiveNote:
                // Clock ticks, restore commands, wall-clock timestamps and backup archive messages are handled elsewhere.
                break;
            default:
                throw new UnreachableException($"No rule to apply {command.GetType().Name}.");
        }
    }

    private async Resumable<CommandResponse?> Execute(Execute command, IResultReceiver receiver, long untilRevision)
    {
        // Whatever becomes of the operation, the log now has its encoding.
        Store.RaiseVersion(command.Version ?? ClusterVersion.Initial);
        var key = new CommandKey(command.Session, command.Sequence);
        var awaiter = receiver.AwaiterOf(command.Session);
        switch (Sessions.Admit(command.Session, command.Sequence, command.AckedBelow, ClusterTime, out var recorded))
        {
            case CommandAdmission.Execute:
                var visitsBefore = Store.Budget.Meter.Visits;
                var (operation, failure) = Decode(command.Payload, isChosen: true);
                var result = operation is null
                    ? failure!
                    : await Store.ApplyInSteps(operation, untilRevision, results.FindUsefulBytes(command.Session, operation, awaiter));
                OnExecuted?.Invoke(operation);
                var response = results.Record(key, operation, result, receiver);
                var visits = Store.Budget.Meter.Visits - visitsBefore;
                return new CommandResponse(key, CommandResponseKind.Executed, response) { Visits = visits };
            case CommandAdmission.Duplicate:
                return new CommandResponse(key, CommandResponseKind.Executed, Sessions.ResponseFor(awaiter, key, recorded));
            case CommandAdmission.WindowFull:
                return new CommandResponse(key, CommandResponseKind.WindowFull, default);
            case CommandAdmission.SessionExpired:
                return new CommandResponse(key, CommandResponseKind.SessionExpired, default);
            default:
                return null;
        }
    }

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
internal enum CommandResponseKind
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
internal sealed record CommandResponse(CommandKey Key, CommandResponseKind Kind, ReadOnlyMemory<byte> Result)
{
    /// <summary>The work that the command took; 0 if it was little, or is not known.</summary>
    internal long Visits { get; init; }
}
