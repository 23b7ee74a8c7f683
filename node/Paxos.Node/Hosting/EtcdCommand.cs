using Paxos.Api;
using Paxos.Node.Clustering.Discovery;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Hosting;

/// <summary>Runs the node as a drop-in replacement for etcd: as <c>paxos-node etcd</c>, or through a link named <c>etcd</c>.</summary>
internal static class EtcdCommand
{
    private const string Name = "etcd";

    // Read for argv[0]: .NET resolves symbolic links, and so would hide a link named etcd.
    private const string CommandLinePath = "/proc/self/cmdline";

    /// <summary>etcd's arguments; null when the program is not invoked as etcd.</summary>
    public static string[]? FindArguments(string[] arguments)
    {
        var program = File.Exists(CommandLinePath) ? File.ReadAllText(CommandLinePath).Split('\0')[0] : Environment.ProcessPath;

        // The image's entry point comes before a container's command, which may be a path such as /usr/local/bin/etcd.
        if (arguments is [[not '-', ..] first, .. var rest] && Path.GetFileName(first) == Name)
        {
            return rest;
        }

        if (Path.GetFileName(program) == Name)
        {
            return arguments;
        }

        return null;
    }

    /// <returns>The process's exit code.</returns>
    public static async Task<int> RunAsync(IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment)
    {
        var flags = new GivenFlags(arguments, environment);
        if (flags.WantsHelp || flags.IsOn("version"))
        {
            // Tools parse the first line of the version output to decide which flags to pass.
            Console.Write(flags.WantsHelp
                ? EtcdHelpText.Write()
                : $"etcd Version: {EtcdVersion.Server}\npaxos-node Version: {ProgramVersion.Text}\n");
            return NodeExitCode.Done;
        }

        var discovery = DiscoveryOptions.Read(flags);
        var options = EtcdOptionsReader.Read(flags, environment);

        // Use the discovery service only if the data folder has no member list yet. Skip it without OpenSSL; RunAsync reports that error.
        if (options is not null && discovery is not null && OpenSsl.IsAvailable
            && MembersFile.Read(MemberFolder.At(options.Data!), []).Count == 0
            && EtcdFolder.ReadMembers(options.Data!) is not { Count: > 1 })
        {
            flags = new GivenFlags(arguments, environment);
            await DiscoverAsync(flags, discovery, options);
            options = EtcdOptionsReader.Read(flags, environment);
        }

        return options is not null ? await NodeApplication.RunAsync(options) : NodeApplication.Refuse(flags.Errors.Messages);
    }

    private static async Task DiscoverAsync(GivenFlags flags, DiscoveryOptions discovery, NodeOptions options)
    {
        var tcpScheme = options.Tls.PairOf(PortKind.Peer) is null ? "http" : "https";
        var scheme = options.HasPeerSockets ? "unix" : tcpScheme;
        try
        {
            flags.SetDiscovered(await new MemberDiscovery(discovery, Console.Error, TimeProvider.System)
                .FindAsync(flags.Text("name"), $"{scheme}://{options.PeerAddress}", CancellationToken.None));
        }
        catch (Exception failure) when (failure is DiscoveryException or TlsFileException)
        {
            flags.Errors.Add(failure.Message);
        }
    }
}
