using k8s.Models;
using Paxos.Cli.Operator;
using Paxos.Operator.Planning.Objects;
using YamlDotNet.RepresentationModel;

namespace Paxos.Operator.Tests.Objects;

public sealed class GoldenObjectTests
{
    public static TheoryData<string> Names => [.. ResourceCase.Names.Append<string>("combined")];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_objects_are_what_was_reviewed(string name) => Golden.Check(
        $"Paxos.Operator.Tests/Objects/Golden/{name}.yaml",
        DesiredObjects.ToYaml(DesiredObjects.Build(ResourceCase.Stored(name), clusterId: "00c0ffee00c0ffee")));

    // These are the hashes that the operator 0.8.0 gave. With others, its upgrade would restart every cluster.
    [Fact]
    public void The_pods_of_the_last_release_stay_as_they_are()
    {
        var cluster = ResourceCase.Stored("minimal");

        var workloads = DesiredObjects.Build(cluster with { Spec = cluster.Spec with { Version = "0.8.0" } }).OfType<V1StatefulSet>();

        Assert.Equal(
            ["0e392300935a4035", "4fb7e09963ba0015", "52d61a7bea4d5291", "21b8f9cf23fd46e4", "d5596efe24410d17", "1527ba6acd0abd45"],
            workloads.Select(workload => workload.Spec.Template.GetAnnotation(ObjectMetadata.TemplateHash)));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Equal_resources_give_equal_objects(string name) => Assert.Equal(
        DesiredObjects.ToYaml(DesiredObjects.Build(ResourceCase.Read(name))),
        DesiredObjects.ToYaml(DesiredObjects.Build(ResourceCase.Read(name))));

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_YAML_reader_finds_as_many_documents(string name)
    {
        var objects = DesiredObjects.Build(ResourceCase.Read(name));
        var stream = new YamlStream();

        stream.Load(new StringReader(DesiredObjects.ToYaml(objects)));

        Assert.Equal(objects.Count, stream.Documents.Count);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_native_paxosctl_has_a_serializer_for_every_object(string name) => Assert.All(
        DesiredObjects.Build(ResourceCase.Read(name)), target => Assert.NotNull(RenderedJson.Default.GetTypeInfo(target.GetType())));
}
