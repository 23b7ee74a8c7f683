using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Swarm.Tests;

public sealed class GoldenStackTests
{
    // Swarm refuses these.
    private static readonly string[] Unsupported =
    [
        ".storage.labels", ".storage.annotations", ".service.port", ".clientsFrom", ".inheritFrom",
        ".replicaOf.promote", ".replicaOf.timeoutSeconds", ".replicaOf.statefulSet",
    ];

    // Each stands in place of a field that the case has.
    private static readonly string[] Excluded = [".volume.claimName", ".fromBackup.revision", ".fromBackup.name", ".serviceAccount.name"];

    public static TheoryData<string> Names => [.. StackCase.Names.Append<string>("combined")];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_stack_and_its_warnings_are_what_was_reviewed(string name)
    {
        var reviewed = new StackCase(name);

        var stack = StackGenerator.Generate(reviewed.Read());

        Golden.Check(reviewed.Stack, ComposeFile.ToYaml(stack));
        Golden.Check(reviewed.Warnings, string.Concat(stack.Findings.Select(finding => $"{finding}\n")));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Equal_resources_give_equal_stacks(string name)
    {
        var reviewed = new StackCase(name);

        Assert.Equal(
            ComposeFile.ToYaml(StackGenerator.Generate(reviewed.Read())), ComposeFile.ToYaml(StackGenerator.Generate(reviewed.Read())));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_YAML_reader_finds_in_the_file_what_was_meant(string name)
    {
        var stack = StackGenerator.Generate(new StackCase(name).Read());

        Assert.Equal(ComposeFile.ToJson(stack).ToJsonString(), YamlJson.Read(ComposeFile.ToYaml(stack)).Single().ToJsonString());
    }

    [Fact]
    public void The_case_with_everything_sets_every_field_to_something_else_than_its_default()
    {
        var cluster = new StackCase("everything").Read();

        // A stack with TLS has random keys, so TlsCommandTests has those fields. The other layout has a case of its own.
        var forgotten = PaxosCluster.Schema.Leaves().Where(leaf => leaf.Path.Contains('.', StringComparison.Ordinal))
            .Where(leaf => leaf.Path.Split('.')[1] is not ("tls" or "auth" or "layout"))
            .Where(leaf => !Excluded.Concat(Unsupported).Any(path => leaf.Path.EndsWith(path, StringComparison.Ordinal)))
            .Where(leaf => IsDefault(leaf.Field, ValueAt(cluster, leaf.Path)))
            .Select(leaf => leaf.Path);

        Assert.Empty(forgotten);
    }

    private static bool IsDefault(FieldSchema field, object? value) => value switch
    {
        null => true,
        IReadOnlyList<string> list => list.Count == 0,
        IReadOnlyDictionary<string, string> map => map.Count == 0,
        _ => Equals(value, field.Default),
    };

    private static object? ValueAt(PaxosCluster cluster, string path)
    {
        object? value = cluster;
        var fields = PaxosCluster.Schema;
        foreach (var name in path.Split('.'))
        {
            var field = fields!.Fields.Single(candidate => candidate.Name == name);
            value = field.ValueIn(value is IReadOnlyList<object> entries ? entries[0] : value!);
            fields = field.Fields;
        }

        return value;
    }
}
