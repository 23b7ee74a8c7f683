using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.Cli;

/// <summary>A leader of the acceptors a, b and c that accepts every change from the newest epoch.</summary>
public sealed class FakeAcceptors : Acceptors.AcceptorsBase
{
    public AcceptorsState State { get; } = new()
    {
        Leader = "proposer1",
        ClusterId = "6f1c",
        Phase = AcceptorsPhase.Complete,
        Names = { "a", "b", "c" },
        Disks = { Member("a", 0), Member("b", 0), Member("c", 0) },
    };

    /// <summary>Where a change stops.</summary>
    public AcceptorsPhase LastPhase { get; set; } = AcceptorsPhase.Complete;

    public ConcurrentQueue<ChangeAcceptorsRequest> Changes { get; } = new();

    /// <summary>Runs before each change; what it returns is thrown.</summary>
    public Func<ChangeAcceptorsRequest, RpcException?> Fault { get; set; } = _ => null;

    /// <summary>What the next reads fail with.</summary>
    public ConcurrentQueue<StatusCode> ReadFaults { get; } = new();

    public static RpcException Refusal(string rule, string sentence) =>
        new(new Status(StatusCode.FailedPrecondition, sentence), new Metadata { { "paxos-rule", rule } });

    public override Task<AcceptorsState> GetAcceptors(GetAcceptorsRequest request, ServerCallContext context) =>
        ReadFaults.TryDequeue(out var code) ? throw new RpcException(new Status(code, "no leader")) : Task.FromResult(State.Clone());

    public override Task<AcceptorsState> ChangeAcceptors(ChangeAcceptorsRequest request, ServerCallContext context)
    {
        Changes.Enqueue(request);
        if ((request.FromEpoch == State.Epoch ? Fault(request) : Refusal("NewestEpoch", "The epoch is over.")) is { } fault)
        {
            throw fault;
        }

        if (!request.DryRun)
        {
            Decide(request);
        }

        return Task.FromResult(State.Clone());
    }

    public void Decide(ChangeAcceptorsRequest request)
    {
        State.Epoch = State.Epoch + 1;
        State.Phase = LastPhase;
        var kept = State.Disks.Where(disk => !request.Replace.Contains(disk.Name)).ToDictionary(disk => disk.Name);
        State.Names.Clear();
        State.Names.AddRange(request.Names);
        State.Disks.Clear();
        State.Disks.AddRange(request.Names.Select(name => kept.GetValueOrDefault(name) ?? Member(name, State.Epoch)));
    }

    private static AcceptorDiskState Member(string name, uint epoch) =>
        new() { Name = name, DiskId = $"{name}{epoch}", Standing = AcceptorStanding.Member, Answers = true, Needed = true };
}
