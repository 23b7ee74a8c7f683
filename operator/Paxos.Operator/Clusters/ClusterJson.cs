using System.Text.Json;
using System.Text.Json.Serialization;
using k8s.Models;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Generated JSON serializers of the objects that the operator uses, because a program compiled ahead of time does not support reflection.
/// The client package has such serializers for each of Kubernetes' thousand types. They would be half of the program, so
/// <c>Substitutions.xml</c> removes them.
/// </summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(EntityPage<ClusterResource>))]
[JsonSerializable(typeof(EntityPage<V1Pod>))]
[JsonSerializable(typeof(EntityPage<V1StatefulSet>))]
[JsonSerializable(typeof(EntityPage<V1PersistentVolumeClaim>))]
[JsonSerializable(typeof(EntityPage<V1Service>))]
[JsonSerializable(typeof(EntityPage<V1ServiceAccount>))]
[JsonSerializable(typeof(EntityPage<V1PodDisruptionBudget>))]
[JsonSerializable(typeof(EntityPage<V1NetworkPolicy>))]
[JsonSerializable(typeof(EntityPage<BackupResource>))]
[JsonSerializable(typeof(V1CronJob))]
[JsonSerializable(typeof(V1Namespace))]
[JsonSerializable(typeof(V1Secret))]
[JsonSerializable(typeof(CertManagerCertificate))]
[JsonSerializable(typeof(Corev1Event))]
// For fields of any type.
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class ClusterJson : JsonSerializerContext;
