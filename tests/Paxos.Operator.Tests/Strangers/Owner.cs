namespace Paxos.Operator.Tests.Strangers;

/// <summary>Who has deployed a store. They work on a node's own host, with the credentials that the deployment has put there.</summary>
internal sealed class Owner(Site site)
{
    /// <summary>The first part of the key, which pages on usage would show. The stranger never sends it, so no echo has it.</summary>
    public const string Prefix = "ownersprefix";

    public const string Value = "ownersvalue-7d41c9e2a";

    private const string Key = $"{Prefix}/key";

    /// <summary>Null if nothing that was deployed serves applications.</summary>
    private readonly SiteHost? client = site.Hosts.FirstOrDefault(one => one.Setup.Command[0] != "paxos-operator"
        && one.Setup.Setting("role")?.Contains("client", StringComparison.Ordinal) != false);

    /// <summary>Puts the key, and gives its prefix a quota, which gets into metrics, status and audit.</summary>
    public async Task WriteAsync()
    {
        if (client?.Setup.Setting("replica-of") is { } source)
        {
            client.Host.Start(["etcd", "--listen-client-urls", source, "--advertise-client-urls", source]);
            await RunAsync("--endpoints", source, "put", Key, Value);
        }
        else if (client is not null)
        {
            await RunAsync([.. Connection(client), "put", Key, Value]);
            await RunAsync([.. Connection(client), "quota", "set", $"{Prefix}/", "1MiB", "--yes"]);
        }
    }

    /// <summary>Checks that the store has the key and nothing else.</summary>
    public async Task CheckAsync()
    {
        if (client is not null)
        {
            Assert.Equal($"{Key}\n{Value}\n", await RunAsync([.. Connection(client), "get", "", "--prefix"]));
        }
    }

    private static List<string> Connection(SiteHost client)
    {
        var setup = client.Setup;
        var url = setup.Setting("listen-client-urls")?.Split(',')[0].Replace("0.0.0.0", "127.0.0.1", StringComparison.Ordinal);
        var host = setup.Setting("listen-address") is null or "0.0.0.0" or "::" ? "127.0.0.1" : setup.Setting("listen-address");
        var port = setup.Setting("client-ports")?.Split(',')[0] ?? (setup.HasEtcdsFlags ? "2379" : "6001");
        List<string> options = ["--endpoints", url ?? $"{host}:{port}"];
        if ((setup.Setting("cert-file") ?? setup.Setting("tls-folder")) is not null)
        {
            options.Add("--insecure-skip-tls-verify");
        }

        var password = setup.Setting("initial-root-password-file") is { } file
            ? File.ReadAllText(client.Host.PathOf(file)).TrimEnd('\n')
            : setup.Setting("root-password");
        if (setup.Files.Keys.FirstOrDefault(path => path.EndsWith("/users/root.crt", StringComparison.Ordinal)) is { } certificate)
        {
            options.AddRange("--cert", certificate, "--key-file", Path.ChangeExtension(certificate, "key"));
        }
        else if (password is not null)
        {
            options.Add($"--user=root:{password}");
        }

        return options;
    }

    // The store may not serve yet.
    private async Task<string> RunAsync(params string[] arguments)
    {
        (int ExitCode, string Output, string Error) last = (0, "", "");
        await site.UntilAsync(
            "the owner is served",
            async () => (last = await client!.Host.RunAsync(["paxosctl", .. arguments])).ExitCode == 0,
            () => last.Error);
        return last.Output;
    }
}
