using System.Reflection;
using System.Text.Json.Serialization;
using k8s.Models;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Schema;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Definition;

/// <summary>Parts of a pod have the same form as in Kubernetes, and a mistake in them is reported when the resource is read.</summary>
public sealed class PodPartTests
{
    [Theory]
    [InlineData("tolerations", typeof(V1PodSpec))]
    [InlineData("affinity", typeof(V1PodSpec))]
    [InlineData("securityContext", typeof(V1PodSpec))]
    [InlineData("volumes", typeof(V1PodSpec))]
    [InlineData("env", typeof(V1Container))]
    [InlineData("volumeMounts", typeof(V1Container))]
    public void Every_name_is_one_of_Kubernetes_and_has_its_type(string part, Type owner) =>
        Check(PodParts.ShapeOf(part), MemberOf(owner, part)!, part);

    [Theory]
    [InlineData("tolerations: [{key: a, efect: NoSchedule}]",
        "spec.podTemplate.tolerations[0] has no field 'efect'. Did you mean 'effect'?")]
    [InlineData("tolerations: {key: a}", "spec.podTemplate.tolerations must be a list of at most 64 items. It is a mapping.")]
    [InlineData("tolerations: [{operator: Equals}]", "spec.podTemplate.tolerations[0].operator must be Exists or Equal. It is 'Equals'.")]
    [InlineData("env: [{value: a}]", "spec.podTemplate.env[0].name is missing.")]
    [InlineData("env: [{name: A, value: 1}]",
        "spec.podTemplate.env[0].value must be a string, quoted if it looks like a number or a boolean. It is '1'.")]
    [InlineData("securityContext: {fsGroup: \"7\"}", "spec.podTemplate.securityContext.fsGroup must be a whole number without quotes. It is '7'.")]
    [InlineData("volumes: [{name: a, secret: {name: b}}]",
        "spec.podTemplate.volumes[0].secret has no field 'name'. Its fields are secretName, items, optional, defaultMode.")]
    [InlineData("env: [{name: PAXOS_ROLE, value: a}]", "spec.podTemplate.env must not have a name that begins with PAXOS_")]
    [InlineData("env: [{name: POD_NAME, value: a}]", "spec.podTemplate.env must not have a name that the operator reserves. It has 'POD_NAME'.")]
    [InlineData("volumes: [{name: data, emptyDir: {}}]", "spec.podTemplate.volumes must not have a name that the operator reserves.")]
    [InlineData("volumeMounts: [{name: a, mountPath: /data/}]", "spec.podTemplate.volumeMounts must not have a mountPath that the operator reserves")]
    [InlineData("env: [{name: A}, {name: A}]", "spec.podTemplate.env must have each name once. It has 'A' more than once.")]
    public void A_slip_is_reported_with_its_place_and_what_is_right(string line, string message)
    {
        var errors = ClusterReader.Read(Samples.With($"podTemplate:\n  {line}")).Errors;

        Assert.Contains(errors, error => error.Text.StartsWith(message, StringComparison.Ordinal) && error.Position is not null);
    }

    private static void Check(PodPartShape shape, Type type, string path)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        switch (shape.Kind)
        {
            case PodPartKind.List:
                Check(shape.Item!, type.GetGenericArguments().Single(), $"{path}[]");
                break;
            case PodPartKind.Map:
                Assert.Equal(typeof(IDictionary<string, string>), type);
                break;
            case PodPartKind.Members:
                Assert.Empty(shape.RequiredNames.Except(shape.Members.Select(member => member.Name)));
                foreach (var (name, inner) in shape.Members)
                {
                    Assert.True(MemberOf(type, name) is not null, $"Kubernetes has no {path}.{name}.");
                    Check(inner, MemberOf(type, name)!, $"{path}.{name}");
                }

                break;
            case PodPartKind.Quantity:
                Assert.Equal(typeof(ResourceQuantity), type);
                break;
            default:
                Assert.Contains(type, shape.Kind switch
                {
                    PodPartKind.Number => [typeof(int), typeof(long)],
                    PodPartKind.Boolean => [typeof(bool)],
                    _ => new[] { typeof(string) },
                });
                break;
        }
    }

    private static Type? MemberOf(Type type, string name) => type.GetProperties()
        .FirstOrDefault(property => property.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name == name)?.PropertyType;
}
