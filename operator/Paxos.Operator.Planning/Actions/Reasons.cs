namespace Paxos.Operator.Planning.Actions;

/// <summary>
/// The reasons of conditions, waits and actions, in one word for programs. They never change, because users' tools and alerts match them.
/// <c>NextSteps</c> has the advice for each.
/// </summary>
/// <remarks>
/// Acceptors are the voting members, a proposer is the leader or a candidate, and learners hold the key-value store. A claim is a PVC, a
/// workload a StatefulSet, and the archive the destination of backups. A wait is something that reconciliation is waiting for.
/// </remarks>
public static class Reasons
{
    /// <summary>Disks of different clusters are mixed up.</summary>
    public const string ClusterIdMismatch = "ClusterIdMismatch";

    /// <summary>The retained claims (PVCs) belong to a cluster with another layout.</summary>
    public const string LayoutMismatch = "LayoutMismatch";

    /// <summary>Nodes share a host, which lowers the fault tolerance.</summary>
    public const string HostShared = "HostShared";

    /// <summary>Nothing has reached the archive for minutes.</summary>
    public const string ArchiveFailing = "ArchiveFailing";

    /// <summary>The learners run without the archive, whose volume kept them from starting.</summary>
    public const string ArchiveSuspended = "ArchiveSuspended";

    /// <summary>The store had data before it got this <c>spec.bootstrap</c>.</summary>
    public const string StoreNotEmpty = "StoreNotEmpty";

    /// <summary>The acceptor count differs from the spec and cannot change, because the cluster is not bootstrapped.</summary>
    public const string AcceptorsMismatch = "AcceptorsMismatch";

    /// <summary>The version in the spec is below the cluster version.</summary>
    public const string VersionTooOld = "VersionTooOld";

    /// <summary>A pod has a version that this operator does not manage.</summary>
    internal const string VersionSkipped = "VersionSkipped";

    /// <summary>A downgrade waits for a node to report the cluster version.</summary>
    internal const string ClusterVersionUnknown = "ClusterVersionUnknown";

    /// <summary>A membership change is prepared or in progress.</summary>
    public const string AcceptorsChanging = "AcceptorsChanging";

    /// <summary>A membership change was requested from the leader.</summary>
    public const string AcceptorsChanged = "AcceptorsChanged";

    /// <summary>The StatefulSet of a former acceptor is deleted.</summary>
    public const string AcceptorRemoved = "AcceptorRemoved";

    /// <summary>An acceptor's disk never votes again: it is quarantined, or was removed from the cluster.</summary>
    public const string DiskUnusable = "DiskUnusable";

    /// <summary>An acceptor gets a new claim.</summary>
    public const string DiskReplaced = "DiskReplaced";

    /// <summary>A pod is replaced so that it gets its acceptor's new claim.</summary>
    public const string ClaimReplaced = "ClaimReplaced";

    /// <summary>A claim is labelled as not needed.</summary>
    public const string ClaimRetired = "ClaimRetired";

    /// <summary>A node's host is lost, or the node cannot be scheduled with its volume.</summary>
    public const string HostLost = "HostLost";

    /// <summary>A pod is replaced, because too few of the acceptors in its settings are still members.</summary>
    public const string SeedsOutdated = "SeedsOutdated";

    /// <summary>A founding acceptor's pod is told that its cluster exists.</summary>
    public const string ClusterFormed = "ClusterFormed";

    /// <summary>A claim or its volume is missing.</summary>
    public const string VolumeLost = "VolumeLost";

    /// <summary>A volume expansion is pending or in progress.</summary>
    public const string StorageGrows = "StorageGrows";

    /// <summary>A volume that is filling up is expanded.</summary>
    public const string StorageExpanded = "StorageExpanded";

    /// <summary>A volume is filling up, and its storage class does not expand it.</summary>
    public const string StorageNotExpandable = "StorageNotExpandable";

    /// <summary>A volume is filling up, and has its maximum size.</summary>
    public const string StorageAtMaximum = "StorageAtMaximum";

    /// <summary>Kubernetes reports an error of a volume's expansion, or a restart has not grown its file system.</summary>
    internal const string ResizeFailed = "ResizeFailed";

    /// <summary>A claim's request is lowered, because the spec has taken back a size that was never granted.</summary>
    public const string StorageReverted = "StorageReverted";

    /// <summary>Nodes move to volumes of another storage class.</summary>
    internal const string StorageMoving = "StorageMoving";

    /// <summary>A step succeeds without having its effect.</summary>
    internal const string StepIneffective = "StepIneffective";

    /// <summary>The cluster is being recovered from a lost majority.</summary>
    internal const string Recovering = "Recovering";

    public const string PodMissing = "PodMissing";

    public const string PodTerminating = "PodTerminating";

    public const string ImageNotPulled = "ImageNotPulled";

    public const string PodCrashes = "PodCrashes";

    /// <summary>A node has exited for lack of memory.</summary>
    public const string OutOfMemory = "OutOfMemory";

    /// <summary>The log cannot be trimmed, and an acceptor's disk will be full within a day.</summary>
    public const string DiskFilling = "DiskFilling";

    public const string PodUnschedulable = "PodUnschedulable";

    /// <summary>A pod has no host, because its claim has no volume.</summary>
    public const string ClaimNotBound = "ClaimNotBound";

    public const string PodStarting = "PodStarting";

    /// <summary>A node runs but does not respond to the operator.</summary>
    public const string NodeNotHeard = "NodeNotHeard";

    /// <summary>An acceptor has an empty disk though the cluster is formed.</summary>
    public const string AcceptorBlank = "AcceptorBlank";

    public const string NodeNotReady = "NodeNotReady";

    public const string NoLeader = "NoLeader";

    /// <summary>An object that the cluster needs is being deleted.</summary>
    public const string ObjectTerminating = "ObjectTerminating";

    /// <summary>The controller of StatefulSets has not processed the newest template.</summary>
    public const string WorkloadNotUpdated = "WorkloadNotUpdated";

    /// <summary>An acceptor cannot be replaced, because the others that vote are not a quorum.</summary>
    public const string NoQuorumWithoutIt = "NoQuorumWithoutIt";

    /// <summary>A node cannot be replaced, because no other one of its role is ready.</summary>
    public const string NoOtherReady = "NoOtherReady";

    /// <summary>A node has been ready for a few seconds only.</summary>
    public const string Settling = "Settling";

    /// <summary>A learner cannot be removed, because the remaining ones do not have all data yet.</summary>
    public const string LearnersStay = "LearnersStay";

    /// <summary>An action of the operator failed and will be repeated.</summary>
    public const string ActionFailed = "ActionFailed";

    public const string ClaimMissing = "ClaimMissing";

    /// <summary>A claim differs from its desired state, and is applied again.</summary>
    public const string ClaimChanged = "ClaimChanged";

    public const string ObjectMissing = "ObjectMissing";

    /// <summary>An object differs from its desired state, and is applied again.</summary>
    public const string ObjectChanged = "ObjectChanged";

    /// <summary>An object is deleted, because the spec does not need it any more.</summary>
    public const string ObjectNotWanted = "ObjectNotWanted";

    /// <summary>An outdated pod that does not run is replaced.</summary>
    public const string PodStopped = "PodStopped";

    /// <summary>An outdated pod that was not ready for a while is replaced.</summary>
    public const string PodStuck = "PodStuck";

    /// <summary>A pod is replaced so that its file system grows.</summary>
    public const string FileSystemResize = "FileSystemResize";

    public const string TemplateChanged = "TemplateChanged";

    /// <summary>A user requested a restart.</summary>
    public const string RestartAsked = "RestartAsked";

    /// <summary>Somebody reverts a field each time that the operator repairs it.</summary>
    public const string FieldHeld = "FieldHeld";

    /// <summary>The cluster needs Secrets, and the operator lacks RBAC permission for them.</summary>
    public const string SecretsForbidden = "SecretsForbidden";

    /// <summary>A user-provided Secret is missing or invalid, or an unrelated Secret has a name that the operator needs.</summary>
    public const string SecretUnusable = "SecretUnusable";

    /// <summary>A workload's certificates do not exist yet.</summary>
    public const string CertificatesPending = "CertificatesPending";

    /// <summary>A node rejected its new certificates, and keeps the old ones.</summary>
    public const string CertificateRefused = "CertificateRefused";

    /// <summary>A certificate is in the last third of its lifetime, or has expired.</summary>
    public const string CertificateEnding = "CertificateEnding";

    /// <summary>Nodes have not loaded their renewed certificates yet.</summary>
    public const string CertificatesRenewing = "CertificatesRenewing";

    /// <summary>All certificates are valid and loaded.</summary>
    public const string CertificatesCurrent = "CertificatesCurrent";

    /// <summary>A workload or a user gets new certificates.</summary>
    public const string CertificateIssued = "CertificateIssued";

    public const string AuthorityCreated = "AuthorityCreated";

    /// <summary>A CA is being replaced.</summary>
    public const string AuthorityChanging = "AuthorityChanging";

    /// <summary>A CA rotation advanced by one step.</summary>
    public const string AuthorityChanged = "AuthorityChanged";

    /// <summary>The Secret with the trusted CA certificates is written.</summary>
    public const string TrustChanged = "TrustChanged";

    public const string PasswordCreated = "PasswordCreated";

    /// <summary>Nodes accept both TLS and plaintext from each other.</summary>
    public const string TlsMoving = "TlsMoving";

    /// <summary>The spec would open a closed cluster without <c>spec.insecure</c>, or does not fit the recorded TLS.</summary>
    public const string SecurityRefused = "SecurityRefused";

    /// <summary>An open cluster does not get its load balancer or node port.</summary>
    public const string ExposureHeld = "ExposureHeld";

    /// <summary>Users and roles cannot be read yet.</summary>
    public const string UsersPending = "UsersPending";

    public const string UsersChanged = "UsersChanged";

    /// <summary>A replica's users will be changed after its promotion.</summary>
    public const string UsersDiffer = "UsersDiffer";

    /// <summary>The store has users that another resource created, and this one does not list.</summary>
    public const string UsersUnlisted = "UsersUnlisted";

    /// <summary>A user names a namespace that lacks the label of consent.</summary>
    public const string ConsentMissing = "ConsentMissing";

    /// <summary>A user's Secret cannot be copied into its namespace, or not be deleted.</summary>
    public const string TeamSecretBlocked = "TeamSecretBlocked";

    /// <summary>The client CA, or a user's Secret, is copied for the applications of a cluster in <c>spec.inheritFrom</c>.</summary>
    internal const string CredentialsInherited = nameof(CredentialsInherited);

    /// <summary>The client CA is taken from the archive.</summary>
    internal const string CredentialsRestored = nameof(CredentialsRestored);

    /// <summary>A new cluster waits for the CA and the passwords that its archive may have.</summary>
    internal const string CredentialsPending = nameof(CredentialsPending);

    /// <summary>A restored cluster has a CA or passwords that its applications lack.</summary>
    internal const string CredentialsNew = nameof(CredentialsNew);

    /// <summary>The archive lacks the present CA or passwords.</summary>
    internal const string CredentialsNotArchived = nameof(CredentialsNotArchived);

    /// <summary>A cluster with empty disks does not start until its owner says how.</summary>
    internal const string StartRefused = nameof(StartRefused);

    /// <summary>A cluster or a CA whose applications this cluster should take over does not exist.</summary>
    internal const string InheritanceIncomplete = nameof(InheritanceIncomplete);

    /// <summary>A client Service is pointed to the primary.</summary>
    internal const string ServiceMoved = nameof(ServiceMoved);

    /// <summary>The replica is asked to start, finish or undo a switchover.</summary>
    internal const string SwitchoverRequested = nameof(SwitchoverRequested);

    /// <summary>Two clusters that share an address both are primaries.</summary>
    internal const string TwoPrimaries = nameof(TwoPrimaries);

    /// <summary>The cluster is neither a primary nor in contact with one.</summary>
    internal const string NoPrimary = nameof(NoPrimary);

    /// <summary>A primary does not hear its partner, and would wait for it after a stop of all nodes.</summary>
    internal const string PartnerAway = nameof(PartnerAway);

    /// <summary>A primary is asked to forget its deleted partner.</summary>
    internal const string PartnerDeleted = nameof(PartnerDeleted);

    /// <summary>A replica has not followed its source for some time.</summary>
    public const string ReplicationFailing = "ReplicationFailing";

    /// <summary>The quotas of prefixes cannot be read yet.</summary>
    public const string QuotasPending = "QuotasPending";

    public const string QuotasChanged = "QuotasChanged";

    public const string AllNodesReady = "AllNodesReady";

    public const string NodesNotReady = "NodesNotReady";

    /// <summary>All nodes are ready, but there are changes to make.</summary>
    public const string ChangesPending = "ChangesPending";

    public const string QuorumLost = "QuorumLost";

    /// <summary>The alarm NOSPACE is raised.</summary>
    public const string StoreFull = "StoreFull";

    /// <summary>The alarm CORRUPT is raised.</summary>
    public const string StoreCorrupt = "StoreCorrupt";

    /// <summary>There is a leader, but writes fail because a role has no available node or disk space has run out.</summary>
    public const string NotServing = "NotServing";

    /// <summary>Two running nodes reach each other only through others.</summary>
    internal const string LinkDown = "LinkDown";

    /// <summary>The cluster is starting for the first time, and has not accepted writes yet.</summary>
    public const string NotFormed = "NotFormed";

    /// <summary>A majority of acceptors votes, and a proposer leads.</summary>
    public const string QuorumHealthy = "QuorumHealthy";

    /// <summary>Nothing is broken: the condition Degraded is False.</summary>
    public const string AllNodesWell = "AllNodesWell";

    public const string SpecPaused = "SpecPaused";

    /// <summary>The spec breaks a rule.</summary>
    public const string SpecRefused = "SpecRefused";

    /// <summary>The spec has warnings.</summary>
    public const string SpecAdvice = "SpecAdvice";
}
