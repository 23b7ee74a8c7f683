using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>
/// The troubleshooting advice that the command line prints with a cluster's status, for each condition reason in <see cref="Reasons"/>.
/// <c>For</c> fills in placeholders such as <c>{cluster}</c>; <c>pxc</c> is the short name of PaxosCluster.
/// </summary>
public static class NextSteps
{
    private const string OpenClientPort = "Once all nodes are ready, let the operator's pods connect to port 6001 of the client nodes: "
        + "kubectl get networkpolicy -n {namespace}.";

    private const string Edit = "kubectl edit pxc {cluster} -n {namespace}";
    private const string Selector = "-n {namespace} -l paxos.dev/cluster={cluster}";
    private const string Pod = "{pod} -n {namespace}";

    private static readonly FrozenDictionary<string, string> AdviceByReason = new Dictionary<string, string>
    {
        [Reasons.ClusterIdMismatch] = $"Find the disks of the other cluster: kubectl get pvc {Selector} -L paxos.dev/cluster-id. They may "
            + "be its last copies, so retain their volumes before you delete those claims. Nothing is changed until then.",
        [Reasons.LayoutMismatch] =
            "Create the PaxosCluster again with the spec.layout that its existing PVCs were made for, or under another name.",
        [Reasons.HostShared] = $"See where the pods run: kubectl get pods {Selector} -o wide. Add hosts, or change spec.placement.",
        [Reasons.ArchiveFailing] = "Follow the message, or correct spec.backup, or the Secret, bucket or volume that it names. "
            + "The learners retry automatically.",
        [Reasons.ArchiveSuspended] = "Repair the archive's volume, then: kubectl paxos restart {cluster} -n {namespace} --role learners.",
        [Reasons.ReplicationFailing] = "Follow the message of the condition ReplicaHealthy. The source's URLs and Secrets are in "
            + $"spec.replicaOf: {Edit}. The replica keeps its data meanwhile.",
        [Reasons.PartnerAway] = "Start the other cluster of the pair, or repair the way to it. If it is gone for good, run paxosctl "
            + "replica forget at this one.",
        [Reasons.StartRefused] = $"Follow the message. To restore, add or correct spec.bootstrap.fromBackup: {Edit}.",
        [Reasons.CredentialsPending] = "Wait for the nodes, or correct the Secret, bucket or volume that the message names.",
        [Reasons.CredentialsNew] = "Restart the applications with the new Secrets, or apply the saved ones: kubectl apply -n {namespace} "
            + "-f FILE.",
        [Reasons.CredentialsNotArchived] = "Correct the Secret, bucket or volume that the message names. The operator tries again.",
        [Reasons.StoreNotEmpty] = $"To restore, put spec.bootstrap into a PaxosCluster with another name. Remove it from this one: {Edit}.",
        [Reasons.StorageNotExpandable] =
            "Remove the limit that the message quotes: kubectl get storageclass,resourcequota,limitrange -n {namespace}.",
        [Reasons.ResizeFailed] = $"Follow the message. The claims' events say more: kubectl describe pvc {Selector}.",
        [Reasons.StorageMoving] = $"See which claim or pod the move waits for: kubectl get pvc,pods {Selector}. To cancel it, set the "
            + $"class back: {Edit}.",
        [Reasons.StepIneffective] = "Find what undoes the step that the message names: kubectl paxos report {cluster} -n {namespace}.",
        [Reasons.Recovering] = "Follow the recovery: kubectl paxos recover {cluster} -n {namespace} --yes.",
        [Reasons.StorageAtMaximum] = $"Raise storage.maxSize of the role whose volume is filling up: {Edit}.",
        [Reasons.AcceptorsMismatch] = $"Set spec.acceptors.replicas back to the number that the cluster has: {Edit}. It can change once "
            + "the cluster is formed.",
        [Reasons.VersionTooOld] = $"Set spec.version to the version that the message names, or a later one: {Edit}.",
        [Reasons.VersionSkipped] = $"Install the operator of {NodeVersion.Oldest}, and upgrade the nodes to that version: {Edit}.",
        [Reasons.ClusterVersionUnknown] = $"Set spec.version back, and try again when the cluster is ready: {Edit}.",
        [Reasons.AcceptorsChanging] = $"Bring up the nodes that the change waits for: kubectl get pods {Selector} -o wide. Until the "
            + "change is sent to the leader, you can cancel it by reverting your edit.",
        [Reasons.VolumeLost] = "If the operator does not replace the lost claim, recreate it under the same name from its retained volume "
            + "(kubectl get pv shows it as Released).",
        [Reasons.DiskUnusable] = $"Find out what happened to the disk: kubectl logs {Pod}. The condition's message says whether the "
            + "operator replaces the disk or you must restore it.",
        [Reasons.HostLost] = "Check the host: kubectl get nodes. To replace an acceptor, a host without one is needed: kubectl get "
            + $"pods {Selector} -o wide.",
        [Reasons.StorageGrows] = $"Check the progress: kubectl describe pvc {Selector}. A size that is not granted can be taken back.",
        [Reasons.PodMissing] =
            $"Find out why the pod is not created: kubectl describe statefulset {Selector}, kubectl get resourcequota -n {{namespace}}.",
        [Reasons.PodTerminating] =
            $"Check the pod's host: kubectl get nodes. Only if the host is permanently lost: kubectl delete pod {Pod} --force.",
        [Reasons.ImageNotPulled] = $"Correct spec.image or spec.version: {Edit}. A pod that cannot start is replaced first, so reverting "
            + "the change is enough.",
        [Reasons.PodCrashes] = $"Find the cause: kubectl logs {Pod} --previous. If the last change of the spec caused "
            + $"the crashes, revert that change: {Edit}.",
        [Reasons.OutOfMemory] = $"Raise resources.limits.memory of the role that the message names: {Edit}. Its data is intact, so keep "
            + "its claim. A pod that cannot start is replaced first.",
        [Reasons.DiskFilling] = $"Bring back the learners: kubectl get pods {Selector},paxos.dev/role={{learner}} -o wide. To gain time, "
            + $"raise spec.acceptors.storage.size: {Edit}.",
        [Reasons.PodUnschedulable] = $"Find out why the pod cannot be scheduled: kubectl describe pod {Pod}. Uncordon a host, add "
            + "capacity, or change spec.placement or the role's resources.",
        [Reasons.ClaimNotBound] = $"Find out why the claim is not bound: kubectl describe pvc {Selector}, kubectl get storageclass.",
        [Reasons.PodStarting] = $"Find out what the pod is waiting for, such as its volume: kubectl describe pod {Pod}.",
        [Reasons.NodeNotHeard] = "Let the operator's pods connect to port 8000 of the cluster's pods: kubectl get networkpolicy "
            + $"-n {{namespace}}. Then check whether the node hangs: kubectl logs {Pod}.",
        [Reasons.AcceptorBlank] = "Wait for the leader to admit the acceptor's empty disk. If it cannot, follow the condition's message, "
            + "or restore the old volume under the acceptor's claim.",
        [Reasons.NodeNotReady] = $"Find out why the node is not ready: kubectl logs {Pod}.",
        [Reasons.NoLeader] = $"Find out why no proposer leads: kubectl logs {Selector},paxos.dev/role={{proposer}} --tail=50.",
        [Reasons.ObjectTerminating] =
            "A finalizer blocks the object's deletion. Run kubectl get -o yaml on it, and check the controller that owns the finalizer.",
        [Reasons.WorkloadNotUpdated] = $"Check whether the StatefulSet controller works: kubectl describe statefulset {Selector}.",
        [Reasons.NoQuorumWithoutIt] =
            $"Bring back the acceptors that are down: kubectl get pods {Selector},paxos.dev/role=acceptor. "
            + "The rolling update then continues automatically.",
        [Reasons.NoOtherReady] =
            $"Bring back the unready nodes of the role that the condition names: kubectl get pods {Selector}. "
            + "The rolling update then continues automatically.",
        [Reasons.LearnersStay] = $"Start the learners that remain after scaling down, or revert spec.{{learner}}s.replicas: {Edit}.",
        [Reasons.QuorumLost] = $"Bring back the acceptors that are down: kubectl get pods {Selector},paxos.dev/role=acceptor -o wide. "
            + "The data is on their disks, so never delete their claims. If a majority of the disks is permanently lost: "
            + "kubectl paxos recover {cluster} -n {namespace}.",
        [Reasons.StoreFull] = "Delete keys and compact the history, or raise both spec.consensus.quotaMebibytes and "
            + $"the learners' memory limit: {Edit}. Then run paxosctl alarm disarm.",
        [Reasons.StoreCorrupt] = "Do not disarm the CORRUPT alarm. Copy each learner's volume for analysis, and collect "
            + "diagnostics: kubectl paxos report {cluster} -n {namespace}.",
        [Reasons.LinkDown] = $"Check the network between the two pods' hosts: kubectl get pods {Selector} -o wide.",
        [Reasons.NotServing] = $"Follow the condition's message. To list the pods: kubectl get pods {Selector} -o wide.",
        [Reasons.ActionFailed] = "Remove the obstacle, such as a quota (kubectl get resourcequota -n {namespace}) or an object with the "
            + "same name that belongs to somebody else. The operator tries again automatically.",
        [Reasons.SecurityRefused] = "Correct spec.tls or spec.auth, or set spec.insecure: true. Nothing is changed until then.",
        [Reasons.ExposureHeld] = "Enable TLS and users, or set spec.insecure: true.",
        [Reasons.SecretsForbidden] = "Install the operator's chart with secrets: true. Nothing is changed until then.",
        [Reasons.SecretUnusable] = "Correct the Secret that the message names: kubectl get secrets -n {namespace}. The operator reads it "
            + "again automatically, and nodes keep their current credentials until then.",
        [Reasons.CertificatesPending] = "Find out why the Secret with the nodes' certificates has not been written: "
            + "kubectl describe pxc {cluster} -n {namespace}.",
        [Reasons.CertificateRefused] = $"Find out why the node rejects its new certificate: kubectl logs {Pod}. Check the "
            + "host's clock and the Secret that supplies the certificate. No other StatefulSet gets "
            + "new certificates until this is fixed.",
        [Reasons.CertificateEnding] = "If you provided the certificate, renew it in its Secret. The operator renews its own unless "
            + $"spec.paused is true or a node does not load its files: kubectl get pods {Selector}.",
        [Reasons.TlsMoving] = $"Bring up the nodes that the TLS migration waits for: kubectl get pods {Selector} -L paxos.dev/tls.",
        [Reasons.UsersPending] = OpenClientPort,
        [Reasons.UsersUnlisted] = $"List those users in spec.auth.users, with ensure: Absent to delete them: {Edit}.",
        [Reasons.ConsentMissing] = "Ask the owner of that namespace to set the label that the message names.",
        [Reasons.TeamSecretBlocked] = "Remove the obstacle that the message names. The operator tries again automatically.",
        [Reasons.QuotasPending] = OpenClientPort,
        [Reasons.SpecPaused] = $"Set spec.paused to false when your work is done: {Edit}.",
        [Reasons.SpecRefused] = $"Correct the spec: {Edit}. Nothing is changed until then.",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the advice for a reason; null if no action is needed, or if the reason is of a later version.</summary>
    /// <param name="cluster">The resource, with its namespace and status.</param>
    /// <param name="message">The condition's message. The first pod that it mentions is used in the suggested commands.</param>
    public static string? For(PaxosCluster cluster, string reason, string message) =>
        AdviceByReason.TryGetValue(reason, out var text)
            ? text
                .Replace("{cluster}", cluster.Metadata.Name, StringComparison.Ordinal)
                .Replace("{namespace}", cluster.Metadata.Namespace ?? "default", StringComparison.Ordinal)
                .Replace("{learner}", NodeNames.PodRoleOf(cluster.Spec, NodeNames.Learner), StringComparison.Ordinal)
                .Replace("{proposer}", NodeNames.PodRoleOf(cluster.Spec, NodeNames.Proposer), StringComparison.Ordinal)
                .Replace("{pod}", FirstPodMentioned(message, cluster.Status.Members) ?? "POD", StringComparison.Ordinal)
            : null;

    private static string? FirstPodMentioned(string message, IReadOnlyList<MemberStatus> members) => members
        .Select(member => (member.Pod, Mention: FindMention(message, member)))
        .Where(named => named.Mention.Success)
        .OrderBy(named => named.Mention.Index)
        .FirstOrDefault().Pod;

    private static Match FindMention(string message, MemberStatus member) =>
        Regex.Match(message, $@"(?<![\w-])({Regex.Escape(member.Id)}|{Regex.Escape(member.Pod)})(?![\w-])", RegexOptions.CultureInvariant);
}
