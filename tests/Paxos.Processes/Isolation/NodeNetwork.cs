using System.Globalization;

namespace Paxos.Processes.Isolation;

/// <summary>One node's network namespace, with the faults of its only interface.</summary>
/// <param name="name">The namespace.</param>
/// <param name="address">The node's address in it.</param>
/// <param name="gateway">This program's address on the bridge, which no fault affects.</param>
internal sealed class NodeNetwork(string name, string address, string gateway)
{
    /// <summary>The node's interface in its namespace.</summary>
    public const string Interface = "eth0";

    public string Address => address;

    /// <summary>The other end of its interface, through which passes all that the node receives.</summary>
    public string BridgePort { get; init; } = "";

    /// <summary>This program's address as the node sees it.</summary>
    public string Gateway => gateway;

    /// <summary>A command line that runs a program in the namespace, with the mounts of the host.</summary>
    public string[] Enter => ["nsenter", $"--net=/run/netns/{name}"];

    /// <summary>Drops what comes from these addresses.</summary>
    public async Task DropFromAsync(IEnumerable<string> addresses)
    {
        foreach (var other in addresses)
        {
            await TablesAsync("-A", "INPUT", "-s", other, "-j", "DROP");
        }
    }

    /// <summary>Drops what goes to these addresses.</summary>
    public async Task DropToAsync(IEnumerable<string> addresses)
    {
        foreach (var other in addresses)
        {
            await TablesAsync("-A", "OUTPUT", "-d", other, "-j", "DROP");
        }
    }

    /// <summary>Drops the connections that this node opens to a peer, and leaves those that the peer opens.</summary>
    public async Task DropCallsToAsync(string peer, int peerPort)
    {
        await TablesAsync("-A", "OUTPUT", "-p", "tcp", "-d", peer, "--dport", $"{peerPort}", "-j", "DROP");
        await TablesAsync("-A", "INPUT", "-p", "tcp", "-s", peer, "--sport", $"{peerPort}", "-j", "DROP");
    }

    /// <summary>Loses a share of the packets that come from a peer.</summary>
    public Task LoseFromAsync(string peer, double share) => TablesAsync(["-A", "INPUT", "-s", peer, .. DropAtRandom(share)]);

    /// <summary>Loses a share of all packets in both directions.</summary>
    public async Task LoseAsync(double share)
    {
        var match = DropAtRandom(share);
        await TablesAsync(["-A", "INPUT", "-i", Interface, "!", "-s", gateway, .. match]);
        await TablesAsync(["-A", "OUTPUT", "-o", Interface, "!", "-d", gateway, .. match]);
    }

    /// <summary>Limits the rate of what goes out.</summary>
    public Task LimitAsync(int kilobitsPerSecond) => RunAsync(
        "tc", "qdisc", "add", "dev", Interface, "root", "tbf", "rate", $"{kilobitsPerSecond}kbit", "burst", "32kbit", "latency", "400ms");

    /// <summary>Redirects connections to a peer to this program; open ones are reset.</summary>
    public async Task RedirectAsync(string peer, int peerPort, int proxyPort)
    {
        string[] match = ["-p", "tcp", "-d", peer, "--dport", $"{peerPort}"];
        await RunAsync(
            ["iptables", "-w", "-t", "nat", "-A", "OUTPUT", .. match, "-j", "DNAT", "--to-destination", $"{gateway}:{proxyPort}"]);
        await TablesAsync(["-A", "OUTPUT", .. match, "-j", "REJECT", "--reject-with", "tcp-reset"]);
    }

    /// <summary>Ends the resets. New connections are still redirected.</summary>
    public Task EndResetsAsync() => TablesAsync("-F", "OUTPUT");

    /// <summary>Removes every rule.</summary>
    public async Task HealAsync()
    {
        await TablesAsync("-F");
        await RunAsync("iptables", "-w", "-t", "nat", "-F");
        await Shell.TryAsync(Enter[0], Enter[1], "tc", "qdisc", "del", "dev", Interface, "root");
    }

    private static string[] DropAtRandom(double share) =>
        ["-m", "statistic", "--mode", "random", "--probability", share.ToString("f3", CultureInfo.InvariantCulture), "-j", "DROP"];

    private Task TablesAsync(params string[] arguments) => RunAsync(["iptables", "-w", .. arguments]);

    private Task RunAsync(params string[] command) => Shell.RunAsync(Enter[0], [Enter[1], .. command]);
}
