namespace Paxos.Node.Tests.Released;

public sealed class ReleasedInterfaceTests
{
    public static TheoryData<string> Versions => ReleasedVersion.All;

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Whatever_a_released_version_offered_is_still_there(string version)
    {
        var offered = ReleasedVersion.PathOf(version, "interface.txt");
        var present = await PublicInterface.DescribeAsync();
        if (ReleasedVersion.IsBeingReleased(version))
        {
            await File.WriteAllLinesAsync(offered, present);
        }

        // The version of etcd that is followed may rise.
        var missing = (await File.ReadAllLinesAsync(offered)).Except(present)
            .Where(line => line.Split(' ', '=') is not ["metric", _, "server_version" or "cluster_version", _])
            .ToArray();

        Assert.True(missing.Length == 0, $"Users of version {version} may need what is missing now:\n{string.Join('\n', missing)}");
    }
}
