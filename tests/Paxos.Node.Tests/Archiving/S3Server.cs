using System.Diagnostics;
using Amazon.Runtime;
using Amazon.S3;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>SeaweedFS on loopback, with one bucket and two users.</summary>
public sealed class S3Server : IAsyncLifetime, IDisposable
{
    public const string Bucket = "backups";
    public const string Secret = "secret";

    private const string Users = $$"""
        {"identities": [
          {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "{{Secret}}"}], "actions": ["Admin"]},
          {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "{{Secret}}"}], "actions": ["Read", "List"]}]}
        """;

    private readonly ScratchFolder folder = new();
    private Process? process;

    public int Port { get; private set; }

    public string CredentialsFile => folder.Sub("credentials");

    /// <summary>A user's keys, and nothing of this machine.</summary>
    public static AwsSettings SettingsOf(string user, string secret = Secret) => new(name => name switch
    {
        "AWS_ACCESS_KEY_ID" => user,
        "AWS_SECRET_ACCESS_KEY" => secret,
        "HOME" => "/nonexistent",
        _ => null,
    });

    public async Task InitializeAsync()
    {
        await File.WriteAllTextAsync(folder.Sub("users.json"), Users);
        await File.WriteAllTextAsync(CredentialsFile, $"AWS_ACCESS_KEY_ID=writer\nAWS_SECRET_ACCESS_KEY={Secret}\n");
        var program = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Append($"{Repository.Root}/artifacts/seaweedfs/bin")
            .Select(place => Path.Combine(place, "weed")).First(File.Exists);

        // A layout has ports that no outgoing connection takes meanwhile.
        var ports = new ClusterShape(4, 0, 0, 0).Place();
        string[] parts = ["s3", "master", "volume", "filer"];
        Port = ports[0].WebPort;
        process = NodeRun.Start(new ProcessStartInfo(
            program,
            [
                "-logdir", folder.Path, "-alsologtostderr=false", "server", "-dir", folder.Path, "-ip=127.0.0.1", "-s3",
                "-s3.config", folder.Sub("users.json"), "-s3.port.iceberg=0", "-master.telemetry=false", "-master.volumeSizeLimitMB=64",
                "-volume.max=32", "-master.electionTimeout=200ms", "-master.heartbeatInterval=50ms",
                "-s3.localSocket", folder.Sub("s3.sock"), "-filer.localSocket", folder.Sub("filer.sock"),
                .. parts.Zip(ports).SelectMany(it => new[]
                {
                    $"-{it.First}.port={it.Second.WebPort}", $"-{it.First}.port.grpc={it.Second.PeerPort}",
                }),
            ]));
        await CreateBucketAsync();
    }

    public Task DisposeAsync()
    {
        process?.Kill();
        return process?.WaitForExitAsync() ?? Task.CompletedTask;
    }

    public void Dispose()
    {
        process?.Dispose();
        folder.Dispose();
    }

    public AmazonS3Client Connect() => new(
        new BasicAWSCredentials("writer", Secret),
        new AmazonS3Config { ServiceURL = $"http://127.0.0.1:{Port}", ForcePathStyle = true, MaxErrorRetry = 0 });

    private async Task CreateBucketAsync()
    {
        using var client = Connect();
        await Wait.UntilAsync("SeaweedFS listens", TryCreateAsync, interval: TimeSpan.FromMilliseconds(100));

        async Task<bool> TryCreateAsync()
        {
            try
            {
                await client.PutBucketAsync(Bucket);
                return true;
            }
            catch (HttpRequestException) when (!process!.HasExited)
            {
                return false;
            }
        }
    }
}
