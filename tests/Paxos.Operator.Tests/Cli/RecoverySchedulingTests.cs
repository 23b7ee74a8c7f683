using System.Text.Json.Nodes;
using Paxos.Cli.Operator;

namespace Paxos.Operator.Tests.Cli;

/// <summary>The survivor is on h1, h2 is lost, h3 is ready, and h4 is cordoned.</summary>
public sealed class RecoverySchedulingTests
{
    private const string Local = "acceptors: {storage: {size: 1Gi, storageClassName: local}}";

    private static readonly JsonObject[] Hosts = [Host("h1"), Host("h2", ready: "Unknown"), Host("h3"), Host("h4", cordoned: "true")];

    private static readonly IReadOnlyList<JsonObject> Classes = YamlJson.Read("""
        metadata: {name: cloud, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
        provisioner: disks.example.com
        ---
        metadata: {name: local}
        provisioner: kubernetes.io/no-provisioner
        """);

    [Theory]
    [InlineData("paused: false", "h1", "", null)]
    [InlineData("placement: {acceptorNodes: [h1, h2, h4]}", null, "", "names h2, h4, where no pod can start")]
    [InlineData("placement: {acceptorSpread: Required}", null, "", "only 2 of 3 acceptors")]
    [InlineData("placement: {nodeSelector: {disk: fast}}", null, "", "No host that is ready can run")]
    [InlineData("paused: false", "h4", "", "survivor's volume on h4, and may not run there")]
    [InlineData("placement: {learnerNodes: [h3, h3]}", "h1", "", "survivor's volume on h1, and may not run there")]
    [InlineData(Local, null, "h1 h2 h3", "2 of the 3 that are needed")]
    [InlineData(Local, "h1", "h3 h3 h3", null)]
    [InlineData($"{Local}\nlayout: Combined", "h1", "h3 h3 h3", "none is available on h1")]
    [InlineData($"{Local}\nlayout: Combined", null, "h3 h3 h3", null)]
    [InlineData($"{Local}\nlayout: Combined", "h1", "h1 h3 h3", null)]
    public void What_the_scheduler_would_wait_for_is_named(string fields, string? survivor, string freeVolumes, string? words)
    {
        var spec = Api.Samples.Valid(Api.Samples.With(fields)).Spec;
        JsonObject[] volumes = [.. freeVolumes.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Volume)];

        var obstacle = new RecoveryScheduling(spec, Hosts, Classes, volumes).FindObstacle(survivor);

        Assert.True(words is null ? obstacle is null : obstacle?.Contains(words, StringComparison.Ordinal) == true, obstacle);
    }

    private static JsonObject Host(string name, string ready = "True", string cordoned = "false") => YamlJson.Read($$"""
        metadata: {name: {{name}}, labels: {kubernetes.io/hostname: {{name}} } }
        spec: {unschedulable: {{cordoned}} }
        status: {conditions: [{type: Ready, status: "{{ready}}"}]}
        """).Single();

    private static JsonObject Volume(string host) => YamlJson.Read($$"""
        spec:
          storageClassName: local
          nodeAffinity:
            required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [{{host}}]}]}]}
        status: {phase: Available}
        """).Single();
}
