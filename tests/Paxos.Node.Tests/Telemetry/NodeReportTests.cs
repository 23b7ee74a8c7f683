using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Api.Status;
using Paxos.Node.Tests.Released;

namespace Paxos.Node.Tests.Telemetry;

public sealed class NodeReportTests
{
    private static readonly string Released = File.ReadAllText(ReleasedVersion.PathOf("0.8.0", "status.json"));

    [Theory]
    [InlineData("status-everything.json")]
    [InlineData("status-blank.json")]
    public void Every_field_that_a_node_writes_is_read(string file)
    {
        var written = File.ReadAllText(Path.Combine(Repository.Root, "tests", "Paxos.Node.Tests", "Telemetry", file));

        var read = NodeReport.Parse(written).ToJson();

        Assert.Equal(JsonNode.Parse(written)!.ToJsonString(), read);
    }

    [Fact]
    public void What_the_last_release_does_not_report_is_unknown()
    {
        var report = NodeReport.Parse(Released);

        Assert.Equal(("proposer1", "00c0ffee12345678", 1_190_000), (report.Name, report.KnownCluster, report.Acceptor!.TrimmedTo));
        Assert.Null(report.AdmitsAnybody);
        Assert.Null(report.StoreDiskBytes);
    }

    [Theory]
    [InlineData("", "ready")]
    [InlineData("", "chosenSlot")]
    [InlineData("", "warnings")]
    [InlineData("acceptor", "trimmedTo")]
    [InlineData("learner", "leaseOverdueMilliseconds")]
    [InlineData("service", "mayFail")]
    public void A_missing_field_is_not_taken_for_zero(string section, string field)
    {
        var document = JsonNode.Parse(Released)!;
        Assert.True((section == "" ? document : document[section]!).AsObject().Remove(field));

        var failure = Assert.ThrowsAny<JsonException>(() => NodeReport.Parse(document.ToJsonString()));

        Assert.Contains(field, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_newer_node_may_have_more_fields_and_states()
    {
        var document = JsonNode.Parse(Released)!;
        (document["condition"], document["weather"]) = ("Dreaming", "fine");

        Assert.Equal("Dreaming", NodeReport.Parse(document.ToJsonString()).Condition);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("{\"name\": 7}")]
    [InlineData("not json")]
    public void A_text_that_is_not_a_status_is_rejected(string text) => Assert.ThrowsAny<JsonException>(() => NodeReport.Parse(text));
}
