using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

/// <summary>A standby that a released version left in a state is still in it, and leaves it as the manual says.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ReleasedStandbyTests : IAsyncLifetime
{
    private static readonly Version FirstWithStates = new(0, 7, 0);
    private static readonly Lazy<Task> Recording = new(() => StandbyRecording.WriteAllAsync(Releases.Last));

    public static IEnumerable<object[]> Recordings =>
        from version in ReleasedVersion.All.Where<string>(it => Version.Parse(it) >= FirstWithStates)
        from file in new[] { StandbyRecording.LogFile, StandbyRecording.SnapshotFile }
        select new object[] { version, file };

    private SampleSite Source { get; } = new();

    private SampleSite Standby { get; } = new();

    public Task InitializeAsync() => ReleasedVersion.IsBeingReleased(Releases.Last) ? Recording.Value : Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Standby.DisposeAsync();
        await Source.DisposeAsync();
    }

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task A_fence_holds_on_both_sides_until_the_promotion(string version, string file)
    {
        await OpenStandbyAsync(version, StandbyState.Fenced, file);
        await Source.StartWithSourceAsync(Standby.Endpoint);
        await Standby.UntilStateAsync("Fenced");
        await Standby.AssertRefusesWritesAsync();
        await Source.AssertRefusesWritesAsync();

        await Standby.RunAsync("replica promote --yes");

        await AssertFollowsAsync(primary: Standby, replica: Source);
    }

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task A_locked_standby_admits_only_its_users_and_follows_once_it_has_a_login(string version, string file)
    {
        Source.NeedsLogin = true;
        Standby.NeedsLogin = true;
        Standby.GiveSourceLogin();
        await OpenStandbyAsync(version, StandbyState.Locked, file);
        var anonymous = await CommandLine.RunAsync([$"--endpoints={Standby.Endpoint}", "get", "counter", "--consistency=s"]);
        Assert.Contains("user name is empty", anonymous.Error, StringComparison.Ordinal);

        await Source.StartAsync();

        await AssertFollowsAsync(Source, Standby);
    }

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task A_resynchronization_completes_without_a_second_consent(string version, string file)
    {
        await OpenStandbyAsync(version, StandbyState.Resynchronizing, file);
        await Standby.UntilStateAsync("SourceCompacted");

        await Source.StartAsync();

        await AssertFollowsAsync(Source, Standby);
    }

    [Theory]
    [MemberData(nameof(Recordings))]
    public async Task A_superseded_primary_keeps_its_last_write_and_takes_no_other_until_it_is_reinitialized(string version, string file)
    {
        await OpenStandbyAsync(version, StandbyState.Superseded, file);
        await Standby.UntilStateAsync("Superseded");
        await Standby.AssertRefusesWritesAsync();
        await Source.StartWithSourceAsync(Standby.Endpoint);
        Assert.Equal("write\n", await Standby.RunAsync("get unreplicated --consistency=s --print-value-only"));

        await Standby.RunAsync("replica reinit --yes");

        await AssertFollowsAsync(Source, Standby);
    }

    private static async Task AssertFollowsAsync(SampleSite primary, SampleSite replica)
    {
        await primary.RunAsync("put after opening");
        await replica.UntilStateAsync("Streaming");
        Assert.Equal("opening\n", await replica.RunAsync("get after --print-value-only"));
        Assert.Equal(await primary.DigestAsync(), await replica.DigestAsync());
    }

    // The source stays down, so the standby can have its keys and its state only from its own disk.
    private async Task OpenStandbyAsync(string version, StandbyState state, string file)
    {
        await DataTarball.ExtractAsync(StandbyRecording.PathOf(version, state, StandbyRecording.SourceFile), Source.Cluster);
        await DataTarball.ExtractAsync(StandbyRecording.PathOf(version, state, file), Standby.Cluster);
        await Standby.StartWithSourceAsync(Source.Endpoint);
        var recorded = await File.ReadAllTextAsync(StandbyRecording.PathOf(version, state, StandbyRecording.DigestFile));
        Assert.Equal(recorded, await Standby.DigestAsync());
    }
}
