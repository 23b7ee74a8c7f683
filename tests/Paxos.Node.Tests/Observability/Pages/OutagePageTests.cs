using System.Text.Json.Nodes;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Observability.Pages;

/// <summary>What the page of real nodes tells when some of them are killed.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class OutagePageTests(BrowserFixture browser, MinioServer s3) : IClassFixture<BrowserFixture>, IClassFixture<MinioServer>
{
    [Fact]
    public async Task The_loss_of_the_majority_is_one_story_on_the_page_and_in_paxosctl()
    {
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(2, 3, 2, 1), "replaceAfterSeconds: 0");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await using var page = await ClusterPage.OpenAsync(browser, cluster["client1"]);
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.UntilLoggedAsync(node, "The cluster serves")));

        await Task.WhenAll(cluster["acceptor2"].KillAsync(), cluster["acceptor3"].KillAsync());
        await page.UntilShownAsync(".outage[data-tone=bad]", "Effectthe cluster does not serve: no majority");
        await page.AssertUsableAsync("outage-lasts");
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await page.UntilShownAsync(".outage", "Endthe cluster serves again");
        await page.AssertUsableAsync("outage-over");

        var story = (await page.TextsAsync(".outage .event")).Select(row => row["00:00:00".Length..]).ToList();
        Assert.Equal(["Causeacceptor2 is unreachable", "Causeacceptor3 is unreachable"], story[..2].Order());
        Assert.StartsWith("Effectthe cluster does not serve: no majority", story[2], StringComparison.Ordinal);
        Assert.StartsWith("End", story[^1], StringComparison.Ordinal);
        Assert.InRange(story.Count(row => row.Contains("ready", StringComparison.Ordinal)), 0, 2);
        await cluster.UntilAsync("paxosctl tells the same", async () =>
            JsonNode.Parse((await cluster.ControlAsync("events", "-w=json")).Output)!["events"]!.AsArray()
                .Where(one => one!["outage"] is not null).Select(one => $"{one!["text"]}")
                .SequenceEqual((await page.TextsAsync(".outage .event > span")).Select(text => text.Split(" seen by ")[0])));
        Assert.Matches("(?s)outage, cause: .*outage, effect: .*outage, end: ", (await cluster.ControlAsync("events")).Output);
    }

    // The first request that gives up closes the connection that the later ones share.
    [Fact]
    public async Task Every_request_for_a_frozen_node_says_that_it_does_not_respond()
    {
        await using var cluster = await CombinedCluster.StartAsync(3);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        await cluster.UntilAsync("node2 is relayed", async () => (await ReadAsync()).StartsWith('{'));

        cluster["node2"].Pause();
        List<Task<string>> requests = [ReadAsync()];
        while (!requests[0].IsCompleted && await pace.WaitForNextTickAsync())
        {
            requests.Add(ReadAsync());
        }

        Assert.All(await Task.WhenAll(requests), text => Assert.Equal("node2 does not respond.\n", text));

        async Task<string> ReadAsync()
        {
            using var response = await http.GetAsync(new Uri($"http://127.0.0.1:{cluster["node1"].WebPort}/nodes/node2/status.json"));
            return await response.Content.ReadAsStringAsync();
        }
    }

    [Fact]
    public async Task Both_ends_of_the_window_of_an_S3_archive_can_be_restored_and_without_learners_it_is_unknown()
    {
        var url = $"s3://{S3Server.Bucket}/orders?endpoint=http://127.0.0.1:{s3.Port}";
        string[] settings = [$"archive: {url}", "archiveInterval: 1s", $"archiveCredentials: {s3.CredentialsFile}"];
        await using var cluster = new ProcessCluster(NodeUnderTest.Path, new ClusterShape(1, 1, 2, 1), settings);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.ControlAsync("backup", "now", "--wait");
        await using var page = await ClusterPage.OpenAsync(browser, cluster["acceptor1"]);
        await page.UntilShownAsync("#numbers .panel:has(time)", "Recovery window");
        await page.UntilShownAsync("#numbers .figure", " B");
        await page.AssertUsableAsync("s3-archive");

        var ends = await page.Tab.EvaluateExpressionAsync<string[]>(
            "[...document.querySelectorAll('#numbers time')].map((it) => `${it.dateTime.slice(0, 11)}${it.textContent}Z`)");
        foreach (var time in ends)
        {
            var restore = await CommandLine.RunAsync(
                "backup", "restore", "--archive", url, "--archive-credentials", s3.CredentialsFile, "--at", time);
            Assert.True(restore.ExitCode == 0, restore.Error);
        }

        await Task.WhenAll(cluster.Of("learner").Select(node => node.KillAsync()));
        await page.UntilShownAsync("#numbers .panel", "unknownbackups unknown: no learner responds");
        await page.UntilShownAsync("#numbers .panel", "Recovery windowunknown");
        await page.UntilShownAsync(".outage", "no learner works");
        await page.AssertUsableAsync("no-learner");

        await page.ClickAsync("#way a", "learner1");
        await page.Tab.WaitForAsync("location.pathname !== '/'");
        await page.UntilShownAsync("title", "No response · learner1");
    }
}
