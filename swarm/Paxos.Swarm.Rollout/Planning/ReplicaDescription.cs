using Paxos.Administration.Reporting;
using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Describes a stack that replicates another cluster.</summary>
public static class ReplicaDescription
{
    public static string Describe(ReplicaInfo incomplete) => Describe(ToStatus(incomplete));

    public static string Describe(ReplicaStatus replica)
    {
        var sentence = NodeReplica.ToSentence(SettingFields.Translate(replica.Sentence, new()));
        var state = PrintableText.FromText($"Replica: {replica.State}. {sentence}");
        var compared = replica.ComparedAt is { } time ? $"{time:u}" : "never";
        var isReplica = replica is { ReadOnly: true, State: not NodeReplica.AwaitingPartner };
        return !isReplica ? state : $"{state}\nLag: {replica.LagMilliseconds} ms, at revision "
            + $"{replica.Revision} of {replica.SourceRevision}. Last compared: {compared}.";
    }

    /// <summary>What a node's status would say, if the replica gave one yet.</summary>
    public static ReplicaStatus ToStatus(ReplicaInfo incomplete) => new()
    {
        ReadOnly = true,
        State = incomplete.State,
        Healthy = incomplete.Healthy,
        Sentence = incomplete.Sentence,
        Source = incomplete.Source,
        Revision = incomplete.Revision,
        SourceRevision = incomplete.SourceRevision,
        LagMilliseconds = incomplete.LagMilliseconds,
        ComparedAt = null,
        ComparedRevision = incomplete.ComparedRevision,
        Feeder = incomplete.Feeder,
    };
}
