using Paxos.Node.Protos;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The credentials in an archive, which outlives its <see cref="SimulatedCluster"/>.</summary>
internal sealed class SimulatedBucket
{
    public ClusterCredentials? Saved { get; private set; }

    /// <summary>Why the learners cannot use it; null if they can.</summary>
    public string? Failure { get; set; }

    /// <summary>Responds as a learner does to the operator.</summary>
    public CredentialsReport? Exchange(ClusterView view)
    {
        var collected = ArchivedSecrets.Collect(view);
        if (ArchivedSecrets.FindLearner(view) is not { } learner || (!view.HasProvisionalCredentials && collected is null))
        {
            return null;
        }

        if (Failure is not null)
        {
            return new(Failure: Failure);
        }

        Saved = collected ?? Saved;
        var hasSource = learner.Pod!.Spec.Containers[0].Env.Any(variable => variable.Name == "PAXOS_BEGIN_FROM");
        return new(view.HasProvisionalCredentials && hasSource ? Saved : null);
    }
}
