using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using k8s;
using k8s.Models;

namespace Paxos.Cli.Operator;

/// <summary>
/// Generated JSON serializers of the objects that <c>operator render</c> prints. With them a native paxosctl does not need the client
/// package's serializers of all of Kubernetes' types.
/// </summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(V1StatefulSet))]
[JsonSerializable(typeof(V1PersistentVolumeClaim))]
[JsonSerializable(typeof(V1Service))]
[JsonSerializable(typeof(V1ServiceAccount))]
[JsonSerializable(typeof(V1PodDisruptionBudget))]
[JsonSerializable(typeof(V1NetworkPolicy))]
internal sealed partial class RenderedJson : JsonSerializerContext
{
    public static void Register()
    {
        // Only a native program lacks the package's serializers. In a test's process the options may be in use and read-only by now.
        if (!RuntimeFeature.IsDynamicCodeSupported)
        {
            KubernetesJson.AddJsonOptions(options => options.TypeInfoResolverChain.Insert(0, Default));
        }
    }
}
