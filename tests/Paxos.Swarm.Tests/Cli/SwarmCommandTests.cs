using System.CommandLine;
using System.Text.Json;

namespace Paxos.Swarm.Tests.Cli;

public sealed class SwarmCommandTests : IDisposable
{
    private const string Warning = "warning: spec.placement.acceptorNodes is not set, so host labels pin each acceptor";

    private readonly string folder = Directory.CreateTempSubdirectory("paxos-swarm-").FullName;

    // A copy, because the TLS folder is written beside it.
    public SwarmCommandTests() => File.Copy(new StackCase("documented").Resource, Sample);

    private string Sample => Path.Combine(folder, "documented.yaml");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task The_image_alone_is_printed_on_request()
    {
        var (exitCode, output, _) = await RunAsync("swarm", "generate", "-f", Sample, "--images");

        Assert.Equal((0, "paxos-node:0.9.0\n"), (exitCode, output));
    }

    [Fact]
    public async Task The_stack_goes_to_standard_output_and_the_warnings_to_standard_error()
    {
        var (exitCode, output, error) = await RunAsync("swarm", "generate", "-f", Sample);

        Assert.Equal(0, exitCode);
        Assert.Equal(10, YamlJson.Read(output).Single()["services"]!.AsObject().Count);
        Assert.Contains($"paxosctl: {Sample}: {Warning}", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_stack_goes_to_a_file_and_the_next_command_is_printed()
    {
        var file = Path.Combine(folder, "stack.yml");
        await File.WriteAllTextAsync(file, "an older stack");

        var (exitCode, output, _) = await RunAsync("swarm", "generate", "--file", Sample, "--output-file", file);

        Assert.Equal(0, exitCode);
        Assert.Equal($"Wrote {file}. Deploy it: docker stack deploy --compose-file {file} paxos\n", output);
        Assert.Equal((await RunAsync("swarm", "generate", "-f", Sample)).Output, await File.ReadAllTextAsync(file));
        Assert.Equal([Sample, file], Directory.GetFiles(folder).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_default_stack_is_closed_and_its_file_holds_no_secret()
    {
        var (_, output, _) = await RunAsync("swarm", "generate", "-f", Sample);

        Assert.All(YamlJson.Read(output).Single()["services"]!.AsObject(), service =>
        {
            var variables = service.Value!["environment"]!.AsObject();
            var isClient = service.Key.StartsWith("client", StringComparison.Ordinal);
            Assert.Equal(isClient, variables.ContainsKey("PAXOS_INITIAL_ROOT_PASSWORD_FILE"));
            Assert.True(variables.ContainsKey("PAXOS_PEER_CERT_FILE") && variables.ContainsKey("PAXOS_PUBLIC_PAGES"));
            Assert.False(variables.ContainsKey("PAXOS_INSECURE") || variables.ContainsKey("PAXOS_ALLOW_PLAIN"));
        });
        var password = await File.ReadAllTextAsync(Path.Combine(folder, "paxos.tls", "root-password"));
        Assert.DoesNotContain(password.Trim(), output, StringComparison.Ordinal);
        Assert.DoesNotContain("-----BEGIN", output, StringComparison.Ordinal);
        Assert.Equal("*\n", await File.ReadAllTextAsync(Path.Combine(folder, "paxos.tls", ".gitignore")));
    }

    [Fact]
    public async Task A_TLS_folder_that_cannot_be_created_names_the_option()
    {
        var (exitCode, output, error) = await RunAsync("--tls-folder", Path.Combine(Sample, "below"), "swarm", "generate", "-f", Sample);

        Assert.Equal((1, ""), (exitCode, output));
        Assert.Contains("Name another with --tls-folder", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_resource_may_come_from_standard_input_and_the_stack_may_be_JSON()
    {
        var input = await File.ReadAllTextAsync(Sample);
        var tls = Path.Combine(folder, "tls");

        var (exitCode, output, _) = await ReadingAsync(input, "swarm", "generate", "-f", "-", "-o", "json", "--tls-folder", tls);

        Assert.Equal(0, exitCode);
        using var document = JsonDocument.Parse(output);
        Assert.Equal(10, document.RootElement.GetProperty("services").EnumerateObject().Count());
    }

    [Fact]
    public async Task All_mistakes_are_reported_with_their_places_and_nothing_is_written()
    {
        var file = Path.Combine(folder, "stack.yml");
        var input = (await File.ReadAllTextAsync(Sample))
            .Replace("webFrom: 8001", "webFrom: 6000", StringComparison.Ordinal)
            .Replace("  version:", "  vresion:", StringComparison.Ordinal);

        var (exitCode, output, error) = await ReadingAsync(input, "swarm", "generate", "-f", "-", "--output-file", file);

        Assert.Equal(2, exitCode);
        Assert.Empty(output);
        Assert.Equal(
            [
                "paxosctl: standard input has 3 errors:",
                "  line 8, column 3: spec has no field 'vresion'. Did you mean 'version'?",
                "  line 8, column 3: spec.version is missing. It must be at most 63 characters: a version such as 0.9.0 or 1.2.0-rc.1, "
                    + "in quotes.",
                "  line 53, column 17: The ports from spec.publish.clientFrom must not overlap the web UI ports. The client ports are "
                    + "6001–6002, and the web UI ports are 6000–6009 (spec.publish.webFrom).",
                "",
            ],
            error.Split('\n'));
        Assert.Equal([Sample], Directory.GetFileSystemEntries(folder));
    }

    [Fact]
    public async Task What_Swarm_cannot_give_is_a_mistake()
    {
        var input = await File.ReadAllTextAsync(Sample) + "  placement:\n    acceptorSpread: Required\n";

        var (exitCode, output, error) = await ReadingAsync(input, "swarm", "generate", "-f", "-");

        Assert.Equal(2, exitCode);
        Assert.Empty(output);
        Assert.Contains(
            "paxosctl: standard input: spec.placement.acceptorSpread must not be Required for Swarm", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_is_not_there_is_named()
    {
        var (exitCode, _, error) = await RunAsync("swarm", "generate", "-f", Path.Combine(folder, "none.yaml"));

        Assert.Equal(1, exitCode);
        Assert.Contains("none.yaml", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_folder_that_is_not_there_is_named()
    {
        var file = Path.Combine(folder, "none", "stack.yml");

        var (exitCode, _, error) = await RunAsync("swarm", "generate", "-f", Sample, "--output-file", file);

        Assert.Equal(1, exitCode);
        Assert.Contains(Path.Combine(folder, "none"), error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Option '--file' is required", "swarm", "generate")]
    [InlineData("Required argument missing for option: '-f'", "swarm", "generate", "-f")]
    [InlineData("Unknown option '--output-fiel'. Did you mean '--output-file'?", "swarm", "generate", "-f", "x", "--output-fiel", "y")]
    [InlineData("Required command was not provided", "swarm")]
    public async Task Wrong_usage_is_reported(string expected, params string[] arguments)
    {
        var (exitCode, _, error) = await RunAsync(arguments);

        Assert.Equal(2, exitCode);
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("swarm")]
    [InlineData("swarm generate")]
    [InlineData("swarm deploy")]
    [InlineData("swarm status")]
    [InlineData("swarm upgrade")]
    [InlineData("swarm scale")]
    [InlineData("swarm renew")]
    public async Task Help_is_what_was_reviewed(string verb)
    {
        var (exitCode, output, _) = await RunAsync([.. verb.Split(' '), "--help"]);

        Assert.Equal(0, exitCode);
        Golden.Check(
            $"Paxos.Swarm.Tests/Cli/help-{verb.Replace(' ', '-')}.txt",
            output.Replace(RootCommand.ExecutableName, "paxosctl", StringComparison.Ordinal));
    }

    private static Task<(int ExitCode, string Output, string Error)> RunAsync(params string[] arguments) =>
        ReadingAsync("", arguments);

    private static async Task<(int ExitCode, string Output, string Error)> ReadingAsync(string input, params string[] arguments)
    {
        var outcome = await CommandLine.RunAsync(docker: null, input, arguments);
        return (outcome.ExitCode, outcome.Output, outcome.Error);
    }
}
