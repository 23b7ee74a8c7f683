using System.Text.Json.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;

namespace Paxos.Operator.Tests.Api;

public sealed class StatusJsonTests
{
    [Fact]
    public void Every_field_that_the_definition_declares_is_read_and_written()
    {
        var full = ExampleOf(ObjectSchema.Of(typeof(ClusterStatus)));

        var written = StatusJson.Write(StatusJson.Read(full));

        Assert.Empty(full.Where(field => !JsonNode.DeepEquals(field.Value, written[field.Key])).Select(field => field.Key));
    }

    private static JsonObject ExampleOf(ObjectSchema schema) =>
        new(schema.Fields.Select(field => KeyValuePair.Create(field.Name, (JsonNode?)ExampleOf(field))));

    private static JsonNode ExampleOf(FieldSchema field) => field.Type switch
    {
        FieldType.Section => ExampleOf(field.Fields!),
        FieldType.SectionList => new JsonArray(ExampleOf(field.Fields!)),
        FieldType.TextList => new JsonArray("text"),
        FieldType.Number => 7,
        FieldType.Boolean => true,
        FieldType.Time => "2030-01-02T03:04:05Z",
        _ => field.Values is [var first, ..] ? first : "text",
    };
}
