using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;

namespace Paxos.Operator.Tests.Planning;

public sealed class BackupPlannerTests
{
    private static readonly PaxosBackup Asked = new("now", new() { Cluster = "orders" }, new());

    [Fact]
    public void A_request_waits_runs_and_is_completed_by_the_first_backup_that_has_its_slot()
    {
        Assert.Equal(0, BackupPlanner.FindRequest([Asked], "a"));
        var blocked = Plan([Asked], Listing(5) with { Obstacle = "no such bucket" });
        var running = Plan(blocked, Listing(5) with { WantedSlot = 9 });
        Assert.Equal(9, BackupPlanner.FindRequest(running, "a"));
        var done = Plan(running, Listing(5, 12, 20));

        Assert.Equal(["now Pending ", "orders-b5 Completed b5"], Describe(blocked));
        Assert.Equal("no such bucket", blocked[0].Status.Message);
        Assert.Equal(["now Running ", "orders-b5 Completed b5"], Describe(running));
        Assert.Equal(["now Completed b12", "orders-b5 Completed b5", "orders-b20 Completed b20"], Describe(done));
        Assert.Null(BackupPlanner.FindRequest(done, "a"));
        Assert.Equal(done, Plan(done, Listing(5, 12, 20)));
    }

    [Fact]
    public void What_the_archive_has_deleted_goes_or_expires_and_what_a_learner_does_not_know_yet_stays()
    {
        var present = Plan([Asked], Listing(5, 12, 20) with { WantedSlot = 9 });

        Assert.Equal(["now Expired b12", "orders-b20 Completed b20"], Describe(Plan(present, Listing(20))));
        Assert.Equal(present, Plan(present, Listing(5)));
        Assert.Equal(present, Plan(present, Listing()));
    }

    [Fact]
    public void A_request_that_an_earlier_cluster_of_that_name_has_begun_is_asked_again() =>
        Assert.Equal(0, BackupPlanner.FindRequest(Plan([Asked], Listing() with { WantedSlot = 9 }), "another"));

    [Theory]
    [InlineData("no such bucket", 10, "No backup was possible for 10 minutes: no such bucket.")]
    [InlineData(null, 720, "The backup did not complete within 12 hours.")]
    public void A_request_fails_for_good_when_it_is_blocked_or_runs_for_too_long(string? obstacle, int minutes, string message)
    {
        var archive = Listing() with { Obstacle = obstacle, WantedSlot = 9 };
        var waiting = Plan(Plan([Asked], archive), archive with { ListedAt = archive.ListedAt.AddMinutes(minutes - 1) });
        Assert.NotNull(BackupPlanner.FindRequest(waiting, "a"));

        var failed = Plan(waiting, archive with { ListedAt = archive.ListedAt.AddMinutes(minutes) });

        Assert.Contains(waiting[0].Status.Conditions!, one => one is { Type: "Reconciling", Status: "True" });
        Assert.Equal(
            ["Complete False", "Failed True", "Stalled True"], failed[0].Status.Conditions!.Select(it => $"{it.Type} {it.Status}"));
        Assert.Equal(1, failed[0].Status.ObservedGeneration);
        Assert.StartsWith(message, failed[0].Status.Message, StringComparison.Ordinal);
        Assert.Null(BackupPlanner.FindRequest(failed, "a"));
        Assert.Equal(failed[0], Plan(failed, Listing(12))[0]);
    }

    private static IReadOnlyList<PaxosBackup> Plan(IReadOnlyList<PaxosBackup> present, ArchiveListing archive) =>
        BackupPlanner.Plan("orders", present, archive);

    private static ArchiveListing Listing(params long[] slots) => new(
        "a",
        Obstacle: null,
        [.. slots.Select(slot => new PaxosBackupStatus { Phase = "Completed", Backup = $"b{slot}", ClusterId = "a", Slot = slot })],
        IsWhole: true,
        WantedSlot: 0);

    private static IEnumerable<string> Describe(IEnumerable<PaxosBackup> backups) =>
        backups.Select(backup => $"{backup.Name} {backup.Status.Phase} {backup.Status.Backup}");
}
