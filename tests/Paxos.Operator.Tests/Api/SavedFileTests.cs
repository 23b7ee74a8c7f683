using System.Text;
using System.Text.Json.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Operator.Tests.Api;

/// <summary>Resources as people have them in files: saved by other programs, printed by kubectl, beside other objects.</summary>
public sealed class SavedFileTests
{
    private static readonly string Sample = Samples.With("learners: {replicas: 3}");

    private static string ListOf(params string[] objects) => "apiVersion: v1\nkind: List\nitems:\n"
        + string.Concat(objects.Select(one => $"- {one.TrimEnd().Replace("\n", "\n  ", StringComparison.Ordinal)}\n"));

    [Fact]
    public void A_file_is_the_same_resource_in_each_encoding()
    {
        foreach (var encoding in new[] { Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32 })
        {
            var file = (byte[])[.. encoding.Preamble, .. encoding.GetBytes(Sample.ReplaceLineEndings("\r\n"))];

            Assert.Equal(3, Only(ClusterReader.ReadFile(file)).Spec.Learners.Replicas);
        }
    }

    [Fact]
    public void A_byte_that_is_no_text_is_refused_with_its_place()
    {
        var file = Encoding.Latin1.GetBytes(Samples.With("podTemplate: {annotations: {team: \"Divisão\"}}"));

        var reading = ClusterReader.ReadFile(file);

        Assert.Null(reading.Cluster);
        Assert.StartsWith(
            "line 10, column 43: This is not UTF-8 text.",
            Assert.Single(reading.Findings).ToString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_too_long_is_refused_in_bytes_already() => Assert.Equal(
        "The input must have at most 1048576 characters. It has more.",
        Assert.Single(ClusterReader.ReadFile(new byte[ClusterReader.BytesMax + 1]).Findings).ToString());

    [Fact]
    public void What_only_a_server_writes_is_passed_over()
    {
        var printed = Sample.Replace("  name: orders\n", """
              name: orders
              annotations:
                kubectl.kubernetes.io/last-applied-configuration: |
                  {"kind":"PaxosCluster"}
              creationTimestamp: "2026-12-18T20:00:00Z"
              deletionGracePeriodSeconds: 0
              deletionTimestamp: null
              finalizers: [paxos.dev/keep]
              generation: 1
              managedFields: [{manager: kubectl, fieldsV1: {"f:spec": {"f:version": {}}}}]
              ownerReferences: [{kind: Application, name: a, uid: b}]
              resourceVersion: "1234"
              selfLink: /apis
              uid: 6f6c1e0e-8a1d-4c0e-9a64-0a8f2f7b1c11

            """, StringComparison.Ordinal) + "status:\n  phase: Running\n";

        var cluster = Only(ClusterReader.Read(printed));

        Assert.Equal(ClusterWriter.Write(Samples.Valid(Sample)), ClusterWriter.Write(cluster));
    }

    [Theory]
    [InlineData("---\n{0}---\n")]
    [InlineData("# written by hand\n---\n{0}...\n---\n# the end\n")]
    [InlineData("%YAML 1.2\n---\n{0}")]
    [InlineData("---\n---\n{0}---\nnull\n---\n~")]
    public void An_empty_document_is_none(string around) =>
        Assert.Equal("orders", Only(ClusterReader.Read(string.Format(null, around, Sample))).Metadata.Name);

    [Fact]
    public void A_list_with_one_cluster_is_that_cluster()
    {
        Assert.Equal("orders", Only(ClusterReader.Read(ListOf(Sample))).Metadata.Name);
        var own = ListOf(Sample).Replace("kind: List", "kind: PaxosClusterList", StringComparison.Ordinal);
        Assert.Equal("orders", Only(ClusterReader.Read(own)).Metadata.Name);
    }

    [Fact]
    public void JSON_is_read_as_kubectl_and_other_programs_write_it()
    {
        var cluster = ClusterWriter.ToJson(Samples.Valid(Samples.With(
            "podTemplate: {annotations: {team: \"\\U0001F600 a/b\"}}")));
        var list = new JsonObject { ["apiVersion"] = "v1", ["items"] = new JsonArray(cluster.DeepClone()), ["kind"] = "List" };
        var indented = list.ToJsonString(new() { WriteIndented = true, IndentCharacter = '\t', IndentSize = 1 });

        foreach (var text in new[] { cluster.ToJsonString(), indented, indented.Replace("a/b", "a\\/b", StringComparison.Ordinal) })
        {
            Assert.Equal("😀 a/b", Only(ClusterReader.Read(text)).Spec.PodTemplate.Annotations["team"]);
        }
    }

    [Theory]
    [InlineData("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec: {replicas: 2}\n", "line 2, column 7: kind must be PaxosCluster. It is 'Deployment'.")]
    [InlineData("apiVersion: v2\nname: chart\nversion: 0.1.0\n", "line 1, column 1: kind is missing. It must be PaxosCluster.")]
    [InlineData("services:\n  web: {image: nginx}\n", "line 1, column 1: kind is missing. It must be PaxosCluster.")]
    [InlineData("{\"kind\": \"Pod\", \"spec\": {}}", "line 1, column 10: kind must be PaxosCluster. It is 'Pod'.")]
    [InlineData("apiVersion: v1\nkind: List\nitems: []\n", "The input must contain exactly one PaxosCluster. It is empty.")]
    [InlineData("kind: Secret\n---\nkind: Pod\n", "line 1, column 1: The input must contain exactly one PaxosCluster. None of its 2 objects has that kind: Secret, Pod.")]
    public void A_file_of_another_kind_is_one_mistake(string text, string expected)
    {
        var reading = ClusterReader.Read(text);

        Assert.Null(reading.Cluster);
        Assert.Equal(expected, Assert.Single(reading.Findings).ToString());
    }

    [Theory]
    [InlineData("{\"kind\": \"\\ud83d\\u0041\"}")]
    [InlineData("{\"kind\": \"\\ud83d\"}")]
    public void Half_a_character_is_a_mistake_of_the_text(string text) =>
        Assert.StartsWith("This is not YAML: ", Assert.Single(ClusterReader.Read(text).Findings).Text, StringComparison.Ordinal);

    [Fact]
    public void Of_several_clusters_none_is_guessed()
    {
        var other = Sample.Replace("orders", "bills", StringComparison.Ordinal);

        foreach (var text in new[] { $"{Sample}---\n{other}", ListOf(Sample, other) })
        {
            var finding = Assert.Single(ClusterReader.Read(text).Findings);
            Assert.Matches(
                @"^line \d+, column \d+: The input must contain exactly one PaxosCluster\. It has 2, "
                + @"'orders' on line \d+, 'bills' on line \d+; "
                    + @"the second begins here\.$",
                finding.ToString());
        }
    }

    [Fact]
    public void Objects_beside_the_cluster_are_ignored_with_a_warning()
    {
        var @namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n";

        var reading = ClusterReader.Read($"{@namespace}---\n{Sample}---\n{@namespace}");

        Assert.Equal("orders", reading.Cluster?.Metadata.Name);
        var warning = Assert.Single(reading.Findings);
        Assert.Equal(Severity.Warning, warning.Severity);
        Assert.Equal("line 1, column 1: Only the PaxosCluster is read. The other objects are ignored: Namespace.", warning.ToString());
    }

    private static PaxosCluster Only(ClusterReadResult reading)
    {
        Assert.Empty(reading.Findings);
        return reading.Cluster!;
    }
}
