using System.Net;
using Microsoft.AspNetCore.Http;
using Paxos.Node.Tests.Archiving;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Nothing outside holds up a node. Each test keeps one of the node's calls waiting, and meanwhile calls the node.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class SlowDependencyTests : IDisposable
{
    private const string Listing = "<ListBucketResult><KeyCount>0</KeyCount><IsTruncated>false</IsTruncated></ListBucketResult>";
    private const string UnresolvedName = "unresolved";

    private readonly ScratchFolder scratch = new();
    private readonly TaskCompletionSource held = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Dictionary<string, string> variables = new(RuntimeVariables.NoSpareThreads)
    {
        ["AWS_ACCESS_KEY_ID"] = "static",
        ["AWS_SECRET_ACCESS_KEY"] = "secret",
        ["no_proxy"] = $"127.0.0.1,{UnresolvedName}",
    };

    public void Dispose() => scratch.Dispose();

    [Theory]
    [InlineData(200, Listing, false)]
    [InlineData(200, Listing, true)]
    [InlineData(403, "<Error><Code>AccessDenied</Code><Message>No.</Message></Error>", false)]
    public async Task A_node_serves_while_the_body_of_a_response_from_S3_is_late(int status, string body, bool isRetry)
    {
        await using var s3 = new FaultyGateway(context => RespondLateAsync(context, status, body));
        if (isRetry)
        {
            s3.Next.Enqueue(FaultyGateway.Refuse(503, "SlowDown"));
        }

        await using var cluster = await PlaceAsync(s3.Endpoint);

        await AssertServesWhileHeldAsync(cluster, held.Task);
    }

    [Theory]
    [InlineData("AWS_EC2_METADATA_SERVICE_ENDPOINT")]
    [InlineData("AWS_CONTAINER_CREDENTIALS_FULL_URI")]
    [InlineData("AWS_ENDPOINT_URL_STS")]
    public async Task A_node_serves_while_its_credentials_are_late_and_then_signs_with_them(string endpointVariable)
    {
        var authorization = new TaskCompletionSource<string>();
        await using var provider = new FaultyGateway(ProvideCredentialsAsync);
        await using var s3 = new FaultyGateway(context =>
        {
            authorization.TrySetResult($"{context.Request.Headers.Authorization}");
            return context.Response.WriteAsync(Listing);
        });
        variables["AWS_ACCESS_KEY_ID"] = "";
        variables["HOME"] = scratch.Path;
        variables["AWS_EC2_METADATA_DISABLED"] = $"{endpointVariable != "AWS_EC2_METADATA_SERVICE_ENDPOINT"}";
        variables[endpointVariable] = provider.Endpoint;
        if (endpointVariable == "AWS_ENDPOINT_URL_STS")
        {
            variables["AWS_ROLE_ARN"] = $"{FakeTokenService.Role}temporary";
            variables["AWS_WEB_IDENTITY_TOKEN_FILE"] = scratch.Sub("token");
            await File.WriteAllTextAsync(scratch.Sub("token"), "jwt");
        }

        await using var cluster = await PlaceAsync(s3.Endpoint);

        await AssertServesWhileHeldAsync(cluster, held.Task);
        released.SetResult();
        Assert.Contains("Credential=temporary/", await authorization.Task.WaitAsync(TimeLimits.Process), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PAXOS_ARCHIVE", $"s3://bucket/a?endpoint=http://{UnresolvedName}:9000")]
    [InlineData("PAXOS_PEERS", $"other={UnresolvedName}:7000")]
    public async Task A_node_serves_while_the_lookup_of_a_name_hangs(string setting, string value)
    {
        // glibc reads this file before it asks a name server for a name without dots. As a pipe, it holds the lookup and shows it.
        var aliases = scratch.Sub("aliases");
        await Command.RunAsync("/", "mkfifo", aliases);
        variables["HOSTALIASES"] = aliases;
        variables[setting] = value;
        var lookup = Task.Run(() => File.OpenHandle(aliases, FileMode.Open, FileAccess.Write, FileShare.ReadWrite));

        await using (var cluster = await PlaceUsedAsync())
        {
            await AssertServesWhileHeldAsync(cluster, lookup);
        }

        (await lookup).Dispose();
    }

    private static async Task AssertServesWhileHeldAsync(ProcessCluster cluster, Task holding)
    {
        cluster.StartMissing();
        await holding.WaitAsync(TimeLimits.Process);

        // The library gives up after a minute, which would free a blocked node too.
        await cluster.UntilReadyAsync().WaitAsync(TimeLimits.Response);
        for (var call = 0; call < 10; call++)
        {
            Assert.Equal(await cluster.Clients[0].PutAsync("colour", "blue"), await cluster.Clients[0].ReadRevisionAsync());
        }

        Assert.NotNull(await cluster.Nodes[0].LookAsync());
    }

    private Task<ProcessCluster> PlaceAsync(string s3)
    {
        variables["PAXOS_ARCHIVE"] = $"s3://bucket/a?endpoint={s3}";
        return PlaceUsedAsync();
    }

    // An empty store does wait for its archive, which may have the data.
    private async Task<ProcessCluster> PlaceUsedAsync()
    {
        var cluster = await CombinedCluster.StartAsync(1);
        await cluster.Clients[0].PutAsync("colour", "red");
        await cluster.Nodes[0].StopAsync();
        cluster.SetVariables(variables);
        return cluster;
    }

    private Task ProvideCredentialsAsync(HttpContext context) => context.Request.Path.Value!.TrimEnd('/') switch
    {
        "/latest/api/token" => context.Response.WriteAsync("token"),
        "/latest/meta-data/iam/security-credentials" => context.Response.WriteAsync("role"),
        _ when context.Request.HasFormContentType => RespondLateAsync(
            context, (int)HttpStatusCode.OK, FakeTokenService.Answer("AssumeRoleWithWebIdentity", "temporary", "t", TimeSpan.FromHours(1))),
        _ => RespondLateAsync(
            context,
            (int)HttpStatusCode.OK,
            """{"Code": "Success", "AccessKeyId": "temporary", "SecretAccessKey": "s", "Token": "t", "Expiration": "2999-01-01T00:00Z"}"""),
    };

    private async Task RespondLateAsync(HttpContext context, int status, string body)
    {
        context.Response.StatusCode = status;
        context.Response.ContentLength = body.Length;
        await context.Response.WriteAsync(body[..20]);
        held.TrySetResult();
        await released.Task.WaitAsync(context.RequestAborted);
        await context.Response.WriteAsync(body[20..]);
    }
}
