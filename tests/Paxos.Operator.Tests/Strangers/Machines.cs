using System.Net;
using System.Text.Json.Nodes;
using Paxos.Deployment.Certificates;

namespace Paxos.Operator.Tests.Strangers;

/// <summary>The hosts of deployments that a page starts on its reader's machines.</summary>
internal static class Machines
{
    /// <param name="preparation">The page's lines that make the command's files and variables.</param>
    public static async Task<IReadOnlyList<HostSetup>> OfCommandAsync(Site site, string preparation, string command)
    {
        var desk = await site.MakeHostAsync();
        var (exitCode, words, error) = await desk.RunAsync("bash", "-ec", $"{{ :\n{preparation}\n}} >&2\nprintf '%s\\0' {command}");
        Assert.True(exitCode == 0, error);
        var shown = new HostSetup("machine", words.Split('\0')[..^1]);
        if (shown.Setting("tls-folder") is not { } folder)
        {
            return WithOtherMembers(shown);
        }

        // A page of the reference takes the folder for granted.
        if (!Directory.Exists(desk.PathOf(folder)))
        {
            await desk.RunAsync("paxosctl", "tls", "create", folder, "--node", string.Join(',', shown.Members.Keys));
        }

        var files = Directory.EnumerateFiles(desk.PathOf(folder), "*", SearchOption.AllDirectories)
            .ToDictionary(file => Path.Combine(folder, Path.GetRelativePath(desk.PathOf(folder), file)), File.ReadAllText);
        return WithOtherMembers(shown with { Files = files });
    }

    /// <summary>The members of a static pod, with certificates as kubeadm makes them: of one CA, and for the machine's address.</summary>
    public static IReadOnlyList<HostSetup> OfStaticPod(JsonObject pod)
    {
        var validity = Validity.From(DateTimeOffset.UtcNow, TimeSpan.FromDays(30));
        var authority = CertificateAuthority.Create("etcd-ca", validity);
        var root = authority.Issue(CertificateProfile.User("root"), validity);
        return [.. WithOtherMembers(Pods.OfPod(pod)).Select(member => member with { Files = FilesOf(member) })];

        Dictionary<string, string> FilesOf(HostSetup member)
        {
            var pair = authority.Issue(new(member.Name, CertificateUsages.Both) { Hosts = [member.Address!] }, validity);
            (string Setting, string Text)[] texts =
                [("cert-file", pair.Certificate), ("key-file", pair.Key), ("trusted-ca-file", authority.Certificate)];
            var files = new Dictionary<string, string> { ["/users/root.crt"] = root.Certificate, ["/users/root.key"] = root.Key };
            foreach (var (setting, text) in texts.Concat(texts.Select(one => ($"peer-{one.Setting}", one.Text))))
            {
                if (member.Setting(setting) is { } path)
                {
                    files[path] = text;
                }
            }

            return files;
        }
    }

    /// <summary>A page shows one member, and tells its reader to start the others with their own names and addresses.</summary>
    private static List<HostSetup> WithOtherMembers(HostSetup shown)
    {
        var members = shown.Members.ToDictionary(member => member.Key, member => member.Value.Split(':')[0]);
        if (shown.Setting("name") is not { } name || !members.TryGetValue(name, out var address)
            || IPAddress.IsLoopback(IPAddress.Parse(address)))
        {
            return [shown];
        }

        return
        [
            .. members.Select(member => shown with
            {
                Name = member.Key,
                Address = member.Value,
                Command = [.. shown.Command.Select(word => IsList(word) ? word : Replace(word, member.Key, member.Value))],
            }),
        ];

        bool IsList(string word) => word.Contains($"{name}=", StringComparison.Ordinal);

        string Replace(string word, string otherName, string otherAddress) =>
            word.Replace(name, otherName, StringComparison.Ordinal).Replace(address, otherAddress, StringComparison.Ordinal);
    }
}
