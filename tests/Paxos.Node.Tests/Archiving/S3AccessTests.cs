using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.AspNetCore.Http;
using Paxos.Backup.Storage;
using Paxos.Node.Tests.Disk;
using Paxos.Processes;

namespace Paxos.Node.Tests.Archiving;

/// <summary>Credentials, regions and CAs as AWS's own tools find them, seen in the requests that a server gets.</summary>
public sealed class S3AccessTests : IAsyncLifetime, IDisposable
{
    private const string Keys = "aws_secret_access_key = s\naws_access_key_id = ";
    private const string Role = $"role_arn = {FakeTokenService.Role}";

    private readonly ScratchFolder folder = new();
    private readonly FakeTokenService tokens = new();
    private readonly FaultyGateway s3;
    private readonly Dictionary<string, string> variables;
    private Dictionary<string, string> headers = [];

    public S3AccessTests()
    {
        // The library reads this one from the process. Without it, a test that fails would ask for the machine's role.
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        s3 = new FaultyGateway(RecordAsync);
        variables = tokens.VariablesIn(folder.Path);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => Task.WhenAll(s3.DisposeAsync().AsTask(), tokens.DisposeAsync().AsTask());

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("KEY=a+b/c=  # rotated in May", "a+b/c=")]
    [InlineData("key = a\t; old\r", "a")]
    [InlineData("KEY=#a#b;c", "#a#b;c")]
    [InlineData("KEY= # none", null)]
    [InlineData("KEY='a #b' # it's new", "a #b")]
    [InlineData("export KEY=\"a\\$b\"; # new", "a$b")]
    [InlineData("export OTHER=b KEY=a; export THIRD=c # KEY=d", "a")]
    [InlineData("export KEY = a", "a")]
    [InlineData("#KEY=c\nKEY=b\nKEY=a\n; KEY=d\n# export KEY=e", "a")]
    [InlineData("SET KEY=a", "a")]
    [InlineData("$Env:KEY=\"a\"", "a")]
    [InlineData("[default] # mine\n  key: a\n[profile other]\nkey = b", "a")]
    [InlineData("[default]\nkey = a\ns3 =\n  key = b", "a")]
    public void A_value_is_read_as_its_own_tool_reads_it(string text, string? value)
    {
        var profiles = new AwsProfiles("file");

        profiles.Add(text);

        Assert.Equal(value, profiles.Find("default", "KEY"));
    }

    [Theory]
    [InlineData($"[first]\n{Keys}a\n[default]\n{Keys}b\n[last]\n{Keys}c", "", "b/.*/us-east-1/")]
    [InlineData($"[default]\n{Keys}a\n[backup]\n{Keys}b\nregion = eu-west-1", "backup", "b/.*/eu-west-1/")]
    [InlineData($"[only]\r\n{Keys}a\r\n", "", "a/")]
    [InlineData($"[default]\n{Keys}a\n{Role}b\nsource_profile = default", "", "b/")]
    public void A_given_file_counts_with_the_named_profile_or_its_only_one(string text, string profile, string credential)
    {
        File.WriteAllText(folder.Sub("given"), text, Encoding.Unicode);
        variables["AWS_PROFILE"] = profile;

        Put(folder.Sub("given"));

        Assert.Matches($"Credential={credential}", headers["authorization"]);
    }

    [Theory]
    [InlineData($"[a]\n{Keys}a\n[b]\n{Keys}b", "no profile 'default' .* AWS_PROFILE.*: a, b.")]
    [InlineData("AWS_ACCESS_KEY_ID=a", "given must have AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")]
    [InlineData($"[default]\n{Role}a\nsource_profile = b\n[b]\n{Role}b\nsource_profile = default", "a circular chain")]
    [InlineData($"[default]\n{Role}a", "Give it one of web_identity_token_file")]
    [InlineData($"[default]\n{Role}a\nweb_identity_token_file = /nonexistent", "/nonexistent cannot be read")]
    [InlineData("[default]\nsso_session = work", "sso_session, .* not supported. .*export-credentials")]
    public void A_profile_that_gives_no_credentials_is_refused_with_the_next_step(string text, string words) =>
        Assert.Matches(words, Assert.Throws<BackupException>(() => Put(Save("given", text))).Message);

    [Fact]
    public void A_role_is_assumed_with_the_keys_of_its_source_in_the_region_of_its_profile()
    {
        Save("credentials", $"[ann]\n{Keys}ann");
        Save("config", $"[profile b]\n{Role}backup\nsource_profile = ann\nexternal_id = e1\nduration_seconds = 900\nregion = eu-north-1");
        variables["AWS_PROFILE"] = "b";

        Put();

        var (form, authorization) = Assert.Single(tokens.Requests);
        Assert.Matches("Credential=ann/.*/eu-north-1/sts/", authorization);
        Assert.Equal("AssumeRole e1 900", $"{form["Action"]} {form["ExternalId"]} {form["DurationSeconds"]}");
        Assert.Matches("Credential=backup/.*/eu-north-1/s3/", headers["authorization"]);
        Assert.Equal("session", headers["x-amz-security-token"]);
    }

    [Fact]
    public void A_profile_may_name_a_program_that_prints_credentials()
    {
        var printed = Save("printed", """{"Version": 1, "AccessKeyId": "printed", "SecretAccessKey": "s"}""");

        Put(Save("given", $"credential_process = cat {printed}"));

        Assert.Matches("Credential=printed/", headers["authorization"]);
    }

    [Fact]
    public void A_web_identity_is_exchanged_again_only_near_its_end_and_with_the_newest_token()
    {
        UseWebIdentity("first\n");
        tokens.Lifetime = TimeSpan.FromSeconds(50);
        using var store = Open(s3.Endpoint);
        store.Delete("x");
        UseWebIdentity("second");
        tokens.Lifetime = TimeSpan.FromHours(1);

        store.Delete("x");
        store.Delete("x");

        Assert.Equal(["first", "second"], tokens.Requests.Select(request => $"{request.Form["WebIdentityToken"]}"));
        Assert.Matches("Credential=pod/", headers["authorization"]);
    }

    [Fact]
    public void A_refused_role_is_told_in_the_words_of_the_token_service()
    {
        UseWebIdentity("jwt");
        tokens.Server.Always = FaultyGateway.Refuse(403, "AccessDenied", "Not authorized");

        var refusal = Assert.Throws<BackupException>(() => Put());

        Assert.Matches("role/pod cannot be assumed: .* trust policy .*\"AccessDenied: Not authorized\"", refusal.Message);
    }

    [Theory]
    [InlineData(403, "AccessDenied", "ann may not perform: kms:GenerateDataKey", "KMS key cannot be used")]
    [InlineData(403, "AccessDenied", "explicit deny in a service control policy", "access is denied")]
    [InlineData(403, "SecondLevelDomainForbidden", "Use virtual hosted style", "addressing=virtual")]
    [InlineData(400, "QuotaExceeded", "The bucket is full", "responded with 400")]
    public void A_refusal_has_the_next_step_and_the_words_of_the_server(int status, string code, string message, string step)
    {
        s3.Always = FaultyGateway.Refuse(status, code, message);

        Assert.Matches($"{step}.*\"{code}: {message}\"", Assert.Throws<BackupException>(() => Put(Save("given", $"{Keys}a"))).Message);
    }

    // The digest of "abc" is in RFC 1321.
    [Fact]
    public void An_object_is_sent_with_the_checksum_that_Object_Lock_demands()
    {
        Put(Save("given", $"{Keys}a"));

        Assert.Equal("900150983cd24fb0d6963f7d28e17f72", Convert.ToHexStringLower(Convert.FromBase64String(headers["content-md5"])));
    }

    [Theory]
    [InlineData(null, null, "is not trusted .* Put its CA into a file")]
    [InlineData("own", null, "^$")]
    [InlineData(null, "own", "^$")]
    [InlineData("own", "other", "^$")]
    [InlineData("other", null, "is not trusted")]
    [InlineData(null, "other", "is not trusted")]
    [InlineData(null, "credentials", "must contain complete PEM certificates")]
    public async Task A_private_CA_is_trusted_where_the_bundle_or_the_setting_has_it(string? bundle, string? caFile, string refusal)
    {
        using var own = CreateCertificate("own");
        using var other = CreateCertificate("other");
        await using var server = new FaultyGateway(target: 0, own) { Always = RecordAsync };
        Save("credentials", $"{Keys}a");
        variables["AWS_CA_BUNDLE"] = bundle is null ? "" : folder.Sub(bundle);

        var failure = Record.Exception(() =>
        {
            using var store = Open(server.Endpoint, caFile: caFile is null ? null : folder.Sub(caFile));
            store.Delete("x");
        });

        Assert.Matches(refusal, failure?.Message ?? "");
    }

    // A proxy sees the host's name, which no name server has.
    [Fact]
    [Trait("Area", "node")]
    public async Task With_virtual_addressing_the_bucket_is_in_the_name_of_the_host()
    {
        Save("credentials", $"[default]\n{Keys}a");
        variables["http_proxy"] = s3.Endpoint;

        await NodeRun.ToEndAsync("env",
        [
            .. variables.Select(pair => $"{pair.Key}={pair.Value}"), NodeUnderTest.Path,
            "--verify-archive", "--archive", "s3://bucket?endpoint=http://s3.invalid&addressing=virtual",
        ]);

        Assert.Equal("bucket.s3.invalid", headers["host"]);
    }

    private X509Certificate2 CreateCertificate(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256) { CertificateExtensions = { names.Build() } };
        var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        Save(name, certificate.ExportCertificatePem());
        return certificate;
    }

    private void UseWebIdentity(string token)
    {
        variables["AWS_ROLE_ARN"] = $"{FakeTokenService.Role}pod";
        variables["AWS_WEB_IDENTITY_TOKEN_FILE"] = Save("token", token);
    }

    private string Save(string name, string text)
    {
        File.WriteAllText(folder.Sub(name), text);
        return folder.Sub(name);
    }

    private void Put(string? credentials = null)
    {
        using var store = Open(s3.Endpoint, credentials);
        store.Write("x", new ArraySegment<byte>([.. "-abc-"u8], 1, 3));
    }

    private S3Store Open(string endpoint, string? credentials = null, string? caFile = null) =>
        new(new("bucket", "", endpoint), new AwsSettings(variables.GetValueOrDefault, credentials, caFile), default);

    private Task RecordAsync(HttpContext context)
    {
        headers = context.Request.Headers.ToDictionary(it => it.Key, it => $"{it.Value}", StringComparer.OrdinalIgnoreCase);
        return context.Request.Body.CopyToAsync(Stream.Null);
    }
}
