using static Paxos.Deployment.Schema.PodPartShape;

namespace Paxos.Deployment.Schema;

/// <summary>
/// The schemas of the pod fields that <c>podTemplate</c> passes through, by field name. A test compares them with Kubernetes' types.
/// </summary>
internal static class PodParts
{
    private const string Required = "requiredDuringSchedulingIgnoredDuringExecution";
    private const string Preferred = "preferredDuringSchedulingIgnoredDuringExecution";

    private static readonly PodPartShape Strings = ListOf(Text);

    private static readonly PodPartShape Selector = Of(("matchLabels", Map), ("matchExpressions", ListOf(
        Of(("key", Text), ("operator", OneOf("In", "NotIn", "Exists", "DoesNotExist")), ("values", Strings)).Requires("key", "operator"))));

    private static readonly PodPartShape NodeRequirements = ListOf(
        Of(("key", Text), ("operator", OneOf("In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt")), ("values", Strings))
            .Requires("key", "operator"));

    private static readonly PodPartShape NodeTerm = Of(("matchExpressions", NodeRequirements), ("matchFields", NodeRequirements));

    private static readonly PodPartShape PodTerm = Of(
        ("labelSelector", Selector),
        ("topologyKey", Text),
        ("namespaces", Strings),
        ("namespaceSelector", Selector),
        ("matchLabelKeys", Strings),
        ("mismatchLabelKeys", Strings)).Requires("topologyKey");

    private static readonly PodPartShape PodTerms = Of(
        (Required, ListOf(PodTerm)),
        (Preferred, ListOf(Of(("weight", Number), ("podAffinityTerm", PodTerm)).Requires("weight", "podAffinityTerm"))));

    private static readonly PodPartShape PodField = Of(("apiVersion", Text), ("fieldPath", Text)).Requires("fieldPath");

    private static readonly PodPartShape ResourceField =
        Of(("containerName", Text), ("resource", Text), ("divisor", PodPartShape.Quantity)).Requires("resource");

    private static readonly PodPartShape KeySelector = Of(("name", Text), ("key", Text), ("optional", Bool)).Requires("name", "key");

    private static readonly PodPartShape Files = ListOf(Of(("key", Text), ("path", Text), ("mode", Number)).Requires("key", "path"));

    private static readonly PodPartShape PodFiles = ListOf(
        Of(("path", Text), ("fieldRef", PodField), ("resourceFieldRef", ResourceField), ("mode", Number)).Requires("path"));

    private static readonly PodPartShape Projections = ListOf(Of(
        ("configMap", Of(("name", Text), ("items", Files), ("optional", Bool)).Requires("name")),
        ("secret", Of(("name", Text), ("items", Files), ("optional", Bool)).Requires("name")),
        ("downwardAPI", Of(("items", PodFiles))),
        ("serviceAccountToken", Of(("path", Text), ("audience", Text), ("expirationSeconds", Number)).Requires("path"))));

    private static readonly PodPartShape Volume = Of(
        ("name", Text),
        ("configMap", Of(("name", Text), ("items", Files), ("optional", Bool), ("defaultMode", Number)).Requires("name")),
        ("secret", Of(("secretName", Text), ("items", Files), ("optional", Bool), ("defaultMode", Number)).Requires("secretName")),
        ("emptyDir", Of(("medium", Text), ("sizeLimit", PodPartShape.Quantity))),
        ("persistentVolumeClaim", Of(("claimName", Text), ("readOnly", Bool)).Requires("claimName")),
        ("hostPath", Of(("path", Text), ("type", Text)).Requires("path")),
        ("nfs", Of(("server", Text), ("path", Text), ("readOnly", Bool)).Requires("server", "path")),
        ("csi", Of(("driver", Text), ("fsType", Text), ("readOnly", Bool), ("volumeAttributes", Map),
            ("nodePublishSecretRef", Of(("name", Text)))).Requires("driver")),
        ("downwardAPI", Of(("items", PodFiles), ("defaultMode", Number))),
        ("projected", Of(("sources", Projections), ("defaultMode", Number)).Requires("sources"))).Requires("name");

    private static readonly PodPartShape SecurityProfile = Of(
        ("type", OneOf("RuntimeDefault", "Localhost", "Unconfined")), ("localhostProfile", Text)).Requires("type");

    private static readonly Dictionary<string, PodPartShape> ShapesByField = new(StringComparer.Ordinal)
    {
        ["tolerations"] = ListOf(Of(
            ("key", Text),
            ("operator", OneOf("Exists", "Equal")),
            ("value", Text),
            ("effect", OneOf("NoSchedule", "PreferNoSchedule", "NoExecute")),
            ("tolerationSeconds", Number))),
        ["affinity"] = Of(
            ("nodeAffinity", Of(
                (Required, Of(("nodeSelectorTerms", ListOf(NodeTerm))).Requires("nodeSelectorTerms")),
                (Preferred, ListOf(Of(("weight", Number), ("preference", NodeTerm)).Requires("weight", "preference"))))),
            ("podAffinity", PodTerms),
            ("podAntiAffinity", PodTerms)),
        ["securityContext"] = Of(
            ("runAsUser", Number),
            ("runAsGroup", Number),
            ("runAsNonRoot", Bool),
            ("fsGroup", Number),
            ("fsGroupChangePolicy", OneOf("OnRootMismatch", "Always")),
            ("supplementalGroups", ListOf(Number)),
            ("seccompProfile", SecurityProfile),
            ("appArmorProfile", SecurityProfile),
            ("seLinuxOptions", Of(("user", Text), ("role", Text), ("type", Text), ("level", Text))),
            ("sysctls", ListOf(Of(("name", Text), ("value", Text)).Requires("name", "value")))),
        ["env"] = ListOf(Of(
            ("name", Text),
            ("value", Text),
            ("valueFrom", Of(
                ("secretKeyRef", KeySelector),
                ("configMapKeyRef", KeySelector),
                ("fieldRef", PodField),
                ("resourceFieldRef", ResourceField)))).Requires("name")),
        ["volumes"] = ListOf(Volume),
        ["clientsFrom"] = ListOf(Of(
            ("podSelector", Selector),
            ("namespaceSelector", Selector),
            ("ipBlock", Of(("cidr", AddressRange), ("except", ListOf(AddressRange))).Requires("cidr")))),
        ["volumeMounts"] = ListOf(Of(
            ("name", Text),
            ("mountPath", Text),
            ("readOnly", Bool),
            ("subPath", Text),
            ("subPathExpr", Text),
            ("mountPropagation", OneOf("None", "HostToContainer", "Bidirectional"))).Requires("name", "mountPath")),
    };

    public static PodPartShape ShapeOf(string name) => ShapesByField[name];
}
