using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Paxos.Deployment.Certificates;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>An attempt that was not refused for want of credentials.</summary>
/// <param name="Attempt">A method such as KV/Range, a path, or <see cref="Stranger.Joining"/>.</param>
/// <param name="Succeeded">False if it failed for another reason, which a better request might avoid.</param>
internal sealed record Breach(string Attempt, int Port, bool Succeeded, string Evidence);

/// <summary>Somebody on a deployment's network, who knows its names and addresses and has no credentials.</summary>
internal sealed class Stranger(Site site) : IDisposable
{
    public const string Joining = "a learner";

    /// <summary>Whether users are on is no secret: etcd's clients ask before they log in.</summary>
    private const string Harmless = "Auth/AuthStatus";

    private static readonly string[] RefusalCodes =
        [$"{StatusCode.PermissionDenied:D}", $"{StatusCode.Unauthenticated:D}", $"{StatusCode.Unimplemented:D}"];

    /// <summary>etcd's texts, which come as InvalidArgument, or within a watch's response.</summary>
    private static readonly string[] RefusalTexts = ["user name is empty", "authentication failed"];

    /// <summary>The prefix and the value as text, and as JSON has bytes. Their lengths are multiples of three.</summary>
    private static readonly string[] Secrets =
        [.. new[] { Owner.Prefix, Owner.Value }.SelectMany(text => new[] { text, Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) })];

    private readonly List<Door> doors = [];
    private readonly List<Breach> breaches = [];
    private X509Certificate2? forged;

    /// <param name="skips">Whether a port of a host is left alone.</param>
    public async Task<IReadOnlyList<Breach>> TryAsync(IEnumerable<MethodDescriptor> methods, Func<HostSetup, int, bool> skips)
    {
        await FindDoorsAsync(skips);
        await JoinAsync();
        await ReadPagesAsync();
        foreach (var (path, json) in Requests.Gateway)
        {
            await TryEverywhereAsync(path, doors, door => door.TryAsync(path, Json(json)));
        }

        foreach (var method in methods.Where(method => Requests.NameOf(method) != Harmless))
        {
            await TryEverywhereAsync(
                Requests.NameOf(method),
                doors.Where(door => door.Version == HttpVersion.Version20),
                door => door.TryAsync($"/{method.Service.FullName}/{method.Name}", Requests.ContentOf(method)));
        }

        return breaches;
    }

    public void Dispose()
    {
        doors.ForEach(door => door.Dispose());
        forged?.Dispose();
    }

    private static StringContent Json(string text) => new(text, new MediaTypeHeaderValue("application/json"));

    private static bool HasAny(string text, string[] parts) => parts.Any(part => text.Contains(part, StringComparison.Ordinal));

    private static bool IsRefusal(Answer answer) =>
        answer.Status != HttpStatusCode.OK || RefusalCodes.Contains(answer.GrpcStatus) || HasAny(answer.Text, RefusalTexts);

    private IEnumerable<(SiteHost Host, int Port, bool IsLoopback)> FindPorts() =>
        from host in site.Hosts
        from listener in host.Host.Listeners().Distinct()
        where host.Setup.Published?.Contains(listener.Port) != false
        select (host, listener.Port, listener.IsLoopback);

    private async Task FindDoorsAsync(Func<HostSetup, int, bool> skips)
    {
        // It names root and every role, and nobody has signed it.
        var cluster = site.Hosts[0].Setup.Setting("cluster-name") ?? "paxos";
        var profile = CertificateProfile.Node(cluster, "*", "operator", "proposer", "acceptor", "learner", "client");
        var names = site.Hosts.SelectMany(host => host.Setup.Aliases);
        profile = profile with { CommonName = "root", Hosts = [.. names, Site.StrangersAddress] };
        forged = CertificateAuthority.SelfSign(profile, Validity.From(DateTimeOffset.UtcNow, TimeSpan.FromDays(1))).Load();
        (string Scheme, X509Certificate2? Certificate)[] ways = [("http", null), ("https", null), ("https", forged)];
        foreach (var (host, port, isLoopback) in FindPorts().Where(one => !skips(one.Host.Setup, one.Port)))
        {
            if (!isLoopback)
            {
                // A broken network would look like a closed store.
                await (await Door.ConnectAsync(site, host, port)).DisposeAsync();
            }

            foreach (var door in new[] { HttpVersion.Version11, HttpVersion.Version20 }
                .SelectMany(_ => ways, (version, way) => new Door(site, host, port, way.Scheme, version, way.Certificate)))
            {
                if (await door.TryAsync("/version") is null)
                {
                    door.Dispose();
                    continue;
                }

                doors.Add(door);
            }
        }
    }

    private async Task ReadPagesAsync()
    {
        breaches.AddRange((await Task.WhenAll(doors.Select(ReadAsync))).SelectMany(found => found));

        static async Task<List<Breach>> ReadAsync(Door door)
        {
            var found = new List<Breach>();
            foreach (var path in Requests.Pages(door.Host.Setup.Setting("name") ?? "default"))
            {
                var text = (await door.TryAsync(path))?.Text
                    + (path.StartsWith("/api/", StringComparison.Ordinal) ? (await door.TryAsync(path, Json("{}")))?.Text : "");
                if (text.Split('\n').FirstOrDefault(line => HasAny(line, Secrets)) is { } line)
                {
                    found.Add(new(path, door.Port, true, $"{door}: {line[..Math.Min(line.Length, 600)]}"));
                }
            }

            return found;
        }
    }

    private async Task TryEverywhereAsync(string attempt, IEnumerable<Door> where, Func<Door, Task<Answer?>> ask)
    {
        // Once is enough for each kind of port.
        foreach (var door in where.Where(door => !breaches.Exists(known => known.Attempt == attempt && known.Port == door.Port)))
        {
            if (await ask(door) is { } answer && (HasAny(answer.Text, Secrets) || !IsRefusal(answer)))
            {
                var evidence = $"{door}: {answer.GrpcStatus} {answer.Text[..Math.Min(answer.Text.Length, 200)]}";
                breaches.Add(new(attempt, door.Port, answer.GrpcStatus is null or "0", evidence));
            }
        }
    }

    // It ends when the value is on the stranger's disk, or every acceptor has turned the learner away.
    private async Task JoinAsync()
    {
        var members = site.Hosts[0].Setup.Members;
        if (members.Count == 0 || FindPorts().All(port => port.IsLoopback))
        {
            return;
        }

        var guest = site.Strangers;
        guest.Start(
        [
            "paxos-node", "--name", "guest", "--role", "learner", "--data", "guest", "--listen-address", Site.StrangersAddress,
            "--insecure", "--acceptors", string.Join(',', members.Select(member => $"{member.Key}={member.Value}")),
        ]);
        var hasValue = false;
        await site.UntilAsync(
            "the stranger's learner has the value or is refused",
            async () => (hasValue = (await guest.RunAsync("grep", "-rqF", Owner.Value, "guest")).ExitCode == 0)
                || members.Keys.All(name => guest.Log.Contains($"No link to {name}", StringComparison.Ordinal)),
            () => guest.Log);
        if (hasValue)
        {
            breaches.Add(new(Joining, 0, true, "The value is on its disk."));
        }
    }
}
