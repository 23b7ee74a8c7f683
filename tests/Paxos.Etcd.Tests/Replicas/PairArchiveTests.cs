using System.Globalization;
using System.Text.Json.Nodes;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>For which times the archive of a pair's cluster answers, with real nodes.</summary>
public sealed class PairArchiveTests
{
    [Fact]
    public async Task After_a_failback_undo_refuses_a_time_of_the_other_term_and_the_listing_does_not_offer_it()
    {
        await using PaxosSite east = new(), west = new();
        east.Variables["PAXOS_ARCHIVE"] = Directory.CreateDirectory($"{east.Folder}/archive").FullName;
        east.Variables["PAXOS_ARCHIVE_INTERVAL"] = "1s";
        await east.StartAsync();
        await east.RunAsync("put colour green", "backup now --wait");
        await west.ReplicateAsync(east);
        await east.KillAsync();
        await west.RunAsync("replica promote --force --failover --yes", "put good key");
        var during = DateTimeOffset.UtcNow;
        east.SetSource(west);
        await east.StartAsync();
        await east.UntilStateAsync("Superseded");
        await east.RunAsync("replica reinit --yes", "replica status --wait 50s", "replica switchover --yes", "backup now --wait");

        await east.AssertRefusesAsync($"undo good --to {during:O} --delete-new-keys --yes", "may have been the primary");
        await east.AssertRefusesAsync($"backup export {east.Folder}/state.db --at {during:O}", "may have been the primary");
        Assert.Contains("may not be the primary's changes", (await east.TryAsync("history good")).Error, StringComparison.Ordinal);
        Assert.Equal("key", await east.GetAsync("good"));

        JsonArray windows = [];
        await Wait.UntilAsync("a second after the failback is offered", async () =>
        {
            await east.RunAsync("put colour red");
            windows = JsonNode.Parse(await east.RunAsync("backup list -w json"))!["windows"]!.AsArray();
            return windows.Any(window => Read(window, "to") > during);
        });
        Assert.DoesNotContain(windows, window => Read(window, "from") <= during && during <= Read(window, "to"));
        await east.RunAsync([.. windows.Select(window => $"undo good --to {window!["from"]}")]);

        static DateTimeOffset Read(JsonNode? window, string end) => DateTimeOffset.Parse($"{window![end]}", CultureInfo.InvariantCulture);
    }
}
