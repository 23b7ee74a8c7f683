using System.Diagnostics;
using Amazon.Runtime;
using Amazon.S3;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>A real S3 server on loopback, with one bucket and the user <c>writer</c>.</summary>
public abstract class S3Server : IAsyncLifetime, IDisposable
{
    public const string Bucket = "backups";
    public const string Secret = "long-secret";

    private readonly ScratchFolder folder = new();
    private Process? process;

    public int Port { get; } = FreePorts.Take();

    public string CredentialsFile => folder.Sub("credentials");

    /// <summary>A user's keys, and nothing of this machine.</summary>
    internal static AwsSettings SettingsOf(string user, string secret = Secret) => new(name => name switch
    {
        "AWS_ACCESS_KEY_ID" => user,
        "AWS_SECRET_ACCESS_KEY" => secret,
        "HOME" => "/nonexistent",
        _ => null,
    });

    public async Task InitializeAsync()
    {
        await File.WriteAllTextAsync(CredentialsFile, $"AWS_ACCESS_KEY_ID=writer\nAWS_SECRET_ACCESS_KEY={Secret}\n");
        process = NodeRun.Start(Prepare(folder.Path));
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
        GC.SuppressFinalize(this);
    }

    public AmazonS3Client Connect() => new(
        new BasicAWSCredentials("writer", Secret),
        new AmazonS3Config { ServiceURL = $"http://127.0.0.1:{Port}", ForcePathStyle = true, MaxErrorRetry = 0 });

    protected abstract ProcessStartInfo Prepare(string folder);

    private async Task CreateBucketAsync()
    {
        using var client = Connect();
        await Wait.UntilAsync("the S3 server serves", TryCreateAsync, interval: TimeSpan.FromMilliseconds(100));

        async Task<bool> TryCreateAsync()
        {
            try
            {
                await client.PutBucketAsync(Bucket);
                return true;
            }
            catch (Exception failure) when (
                failure is HttpRequestException or AmazonS3Exception { ErrorCode: "XMinioServerNotInitialized" } && !process!.HasExited)
            {
                return false;
            }
        }
    }
}
