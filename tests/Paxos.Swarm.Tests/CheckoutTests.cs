using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Tls;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>Two checkouts of one stack, each with a TLS folder beside the resource's file.</summary>
public sealed class CheckoutTests : IDisposable
{
    private readonly DirectoryInfo root = Directory.CreateTempSubdirectory();

    public static TheoryData<int> Seeds => SimulatedSwarmTests.Seeds;

    public void Dispose() => root.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_deployment_takes_the_passwords_beside_its_file_or_is_refused_until_the_folder_is_named(int seed)
    {
        var random = new Random(seed);
        TlsFolder[] checkouts = [.. "ab".Select(name => new TlsFolder($"{root.FullName}/{name}/paxos.tls", TimeProvider.System))];
        checkouts[0].Ensure(new TlsRequest("paxos", [("acceptor1", ["acceptor"])], Hosts: [], Users: []));
        Copy(checkouts[0], checkouts[1]);
        var deployed = checkouts[0];
        for (var step = 0; step < 30; step++)
        {
            var here = random.Next(2);
            Action[] events =
            [
                () => File.WriteAllText(checkouts[random.Next(2)].WebPasswordFile, $"edit {step}"),
                () => Copy(checkouts[1 - here], checkouts[here]),
            ];
            events[random.Next(events.Length)]();

            var chosen = TryChoose(checkouts[here], deployed, named: null);

            Assert.True(chosen is not null || PasswordOf(deployed) != PasswordOf(checkouts[here]), $"Step {step} is refused for nothing.");
            deployed = chosen ?? TryChoose(checkouts[here], deployed, named: checkouts[here].Root)!;
            Assert.Equal(PasswordOf(checkouts[here]), PasswordOf(deployed));
        }
    }

    private static string PasswordOf(TlsFolder folder) => File.ReadAllText(folder.WebPasswordFile);

    private static void Copy(TlsFolder from, TlsFolder to)
    {
        foreach (var file in Directory.GetFiles(from.Root, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to.Root, Path.GetRelativePath(from.Root, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy, overwrite: true);
        }
    }

    // Null if the deployment is refused.
    private static TlsFolder? TryChoose(TlsFolder beside, TlsFolder deployed, string? named)
    {
        var labels = CertificateLabels.Of(deployed, "acceptor1").ToLabels()
            .Select(label => KeyValuePair.Create(label.Key, (JsonNode?)label.Value));
        var spec = new JsonObject { ["Labels"] = new JsonObject(labels) };
        var service = new StackService("acceptor1", "acceptor1", "acceptor", "", spec, new Dictionary<int, int>(), TaskState.None, false);
        var file = Path.Combine(Path.GetDirectoryName(beside.Root)!, "cluster.yaml");
        try
        {
            return new StackAccess("paxos", new(named), file).FindFolder([service]);
        }
        catch (CommandFailure)
        {
            return null;
        }
    }
}
