using System.Diagnostics;
using System.Runtime.Versioning;

namespace Paxos.Swarm.Tests;

// The messages of swarm/run.sh before it builds anything.
[SupportedOSPlatform("linux")]
public sealed class RunScriptTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("paxos-run-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Missing_docker_is_named_with_the_way_to_get_it()
    {
        var (exitCode, error) = await RunAsync("/nowhere/docker");

        Assert.Equal(1, exitCode);
        Assert.Contains("Docker is needed, and '/nowhere/docker' was not found.", error, StringComparison.Ordinal);
        Assert.Contains("apt-get install docker.io", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?", "systemctl start docker")]
    [InlineData("permission denied while trying to connect to the Docker daemon socket", "usermod -aG docker")]
    [InlineData("Got permission denied while trying to connect to the Docker daemon socket", "usermod -aG docker")]
    public async Task Engine_that_does_not_answer_is_quoted_and_the_next_step_named(string said, string step)
    {
        var (exitCode, error) = await RunAsync(Engine($"echo '{said}' >&2; exit 1"));

        Assert.Equal(1, exitCode);
        Assert.Contains(said, error, StringComparison.Ordinal);
        Assert.Contains(step, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unknown_argument_is_named_with_the_usage()
    {
        var (exitCode, error) = await RunAsync(Engine("exit 0"), "start");

        Assert.Equal(2, exitCode);
        Assert.StartsWith("Unknown argument 'start'.\nUsage: ./run.sh swarm", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("paxos-node:0.1.0", "docker tag paxos-node:0.1.0 REGISTRY/paxos-node:0.1.0 && docker push REGISTRY/paxos-node:0.1.0")]
    [InlineData("r:5000/paxos-node:0.1.0", "docker push r:5000/paxos-node:0.1.0")]
    public async Task Image_that_only_this_host_has_is_refused_for_several_with_the_way_to_push_it(string image, string step)
    {
        var (exitCode, error) = await CheckImageAsync(image, "host1 host2", "other/paxos-node@sha256:1");

        Assert.Equal(1, exitCode);
        Assert.Contains($"This swarm has 2 hosts, and {image} is on this one only.", error, StringComparison.Ordinal);
        Assert.Contains(step, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("host1", "")]
    [InlineData("host1 host2", "r:5000/paxos-node@sha256:1")]
    public async Task Image_that_every_host_can_have_is_taken(string hosts, string digests) =>
        Assert.Equal((0, ""), await CheckImageAsync("r:5000/paxos-node:0.1.0", hosts, digests));

    private Task<(int ExitCode, string Error)> CheckImageAsync(string image, string hosts, string digests)
    {
        var engine = Engine($"case $1 in node) printf '%s\\n' {hosts} ;; image) echo {digests} ;; esac");
        return RunAsync(new ProcessStartInfo(
            "bash", ["-c", "set -euo pipefail; source build/image.sh; check_image_is_everywhere \"$@\"", "bash", engine, image]));
    }

    private string Engine(string script) => Executable.Write(Path.Combine(folder.FullName, "docker"), $"#!/bin/sh\n{script}\n");

    private static Task<(int ExitCode, string Error)> RunAsync(string docker, params string[] arguments) =>
        RunAsync(new ProcessStartInfo(Path.Combine(Repository.Root, "run.sh"), ["swarm", .. arguments])
        {
            Environment = { ["PAXOS_DOCKER"] = docker },
        });

    private static async Task<(int ExitCode, string Error)> RunAsync(ProcessStartInfo start)
    {
        start.WorkingDirectory = Repository.Root;
        var run = await ProgramRun.ToEndAsync(start);
        Assert.Empty(run.Output);
        return (run.ExitCode, run.Error);
    }
}
