using System.IO.Compression;
using System.Runtime.Versioning;
using Microsoft.Extensions.Time.Testing;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.Disk;

namespace Paxos.Node.Tests.Telemetry.Logging;

public sealed class LogRotationTests : IDisposable
{
    private const int LineBytes = 400_000;

    private readonly ScratchFolder folder = new();
    private readonly FakeTimeProvider clock = new(new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero));

    private string Log => folder.Sub("logs/etcd.log");

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("""{"maxsize": 1, "maxbackups": 2}""", 2)]
    [InlineData("""{"MaxSize": 1, "maxage": 7}""", 4)]
    [InlineData("""{"maxsize": 1, "maxage": 7, "maxbackups": 3}""", 3)]
    [InlineData("""{"maxsize": 1, "maxage": 0, "maxbackups": 0}""", 10)]
    public void The_newest_backups_are_kept_with_whole_lines(string config, int backups)
    {
        WriteDays(config, "abcdefghijklmnopqrstuvwxy");

        var kept = Directory.GetFiles(folder.Sub("logs")).Order(StringComparer.Ordinal).ToList();

        Assert.Equal(["etcd-2026-03-25T00-00-00.000.log", "etcd.log"], kept[^2..].Select(Path.GetFileName));
        Assert.Equal([.. Enumerable.Repeat(2L * LineBytes, backups), LineBytes], kept.Select(path => new FileInfo(path).Length));
        Assert.Equal("wxy", string.Concat(kept[^2..].SelectMany(File.ReadLines).Select(line => line[0])));
    }

    [Fact]
    [UnsupportedOSPlatform("windows")]
    public void A_compressed_backup_stays_private_and_other_files_stay()
    {
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        Directory.CreateDirectory(folder.Sub("logs"));
        string[] others = [folder.Sub("logs/etcd-2020.log"), folder.Sub("logs/etcd2-2020-01-01T00-00-00.000.log")];
        Array.ForEach([Log, .. others], path => File.WriteAllText(path, ""));
        File.SetUnixFileMode(Log, Private);

        WriteDays("""{"maxsize": 1, "maxbackups": 1, "compress": true}""", "abcde");

        var backup = Assert.Single(Directory.GetFiles(folder.Sub("logs")).Except([Log, .. others]));
        using var text = new StreamReader(new GZipStream(File.OpenRead(backup), CompressionMode.Decompress));
        Assert.Equal(Line('c') + Line('d'), text.ReadToEnd());
        Assert.Equal((Private, Private), (File.GetUnixFileMode(Log), File.GetUnixFileMode(backup)));
        Assert.All(others, path => Assert.True(File.Exists(path)));
    }

    [Fact]
    public void The_file_behind_a_link_is_rotated()
    {
        Directory.CreateDirectory(folder.Sub("logs"));
        File.CreateSymbolicLink(Log, folder.Sub("target.log"));

        WriteDays("""{"maxsize": 1}""", "abc");

        Assert.Equal(Line('c'), File.ReadAllText(Log));
        Assert.Single(Directory.GetFiles(folder.Path, "target-*.log"));
    }

    [Theory]
    [InlineData("{")]
    [InlineData("[]")]
    [InlineData("""{"maxsize": "1"}""")]
    [InlineData("""{"maxsize": 1.5}""")]
    public void A_configuration_that_etcd_refuses_is_refused(string config)
    {
        var flags = Flags(config);

        Assert.Null(EtcdOptionsReader.Read(flags, new Dictionary<string, string>()));
        Assert.Contains(config, Assert.Single(flags.Errors.Messages), StringComparison.Ordinal);
    }

    private static string Line(char letter) => $"{new string(letter, LineBytes - 1)}\n";

    private GivenFlags Flags(string config) =>
        new([$"--log-outputs={Log}", "--enable-log-rotation", $"--log-rotation-config-json={config}"], new Dictionary<string, string>());

    private void WriteDays(string config, string letters)
    {
        var options = EtcdOptionsReader.Read(Flags(config), new Dictionary<string, string>())!;
        using var writer = new LogOutputWriter(options.LogOutputs, options.LogRotation, clock);
        foreach (var letter in letters)
        {
            writer.Write(Line(letter));
            clock.Advance(TimeSpan.FromDays(1));
        }
    }
}
