using System.Text.RegularExpressions;
using k8s.Models;

namespace Paxos.Operator.Tests.Objects;

/// <summary>The variables that a kubelet gives a container, for tests that read them without one.</summary>
internal static partial class ContainerEnvironment
{
    public const string Namespace = "prod";

    /// <param name="readSecret">Gives a Secret's value. Without it, variables that come from Secrets and the like are left out.</param>
    /// <param name="metadata">The pod's or its template's, for variables that come from an annotation.</param>
    public static Dictionary<string, string> Of(
        V1Container container, string pod, Func<V1SecretKeySelector, string>? readSecret = null, V1ObjectMeta? metadata = null)
    {
        var variables = new Dictionary<string, string>();
        var wanted = container.Env?.Where(one => readSecret is not null || one.ValueFrom is null or { FieldRef: not null });
        foreach (var variable in wanted ?? [])
        {
            variables[variable.Name] = variable.ValueFrom switch
            {
                null => Expand(variable.Value, variables),
                { FieldRef.FieldPath: "metadata.name" } => pod,
                { FieldRef.FieldPath: "metadata.namespace" } => Namespace,
                { FieldRef.FieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } => pod.Split('-')[^1],
                { FieldRef.FieldPath: var path } when path.Split('\'') is ["metadata.annotations[", var name, "]"] =>
                    metadata!.Annotations[name],
                { SecretKeyRef: { } source } => readSecret!(source),
                _ => throw new InvalidOperationException($"The source of {variable.Name} in {pod} is unknown to this test."),
            };
        }

        return variables;
    }

    /// <summary>Replaces each <c>$(NAME)</c> that is among the variables.</summary>
    public static string Expand(string text, Dictionary<string, string> variables) =>
        Reference().Replace(text, match => variables.GetValueOrDefault(match.Groups[1].Value, match.Value));

    [GeneratedRegex(@"\$\((\w+)\)")]
    private static partial Regex Reference();
}
