using System.Globalization;
using System.IO.Compression;
using Paxos.Node.Settings;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>
/// Rotates a log file with etcd's names, which collectors and clean-up jobs match: <c>etcd.log</c> becomes
/// <c>etcd-2026-03-01T12-00-00.000.log</c>. The logging libraries name their files otherwise.
/// </summary>
internal static class LogRotator
{
    private const string TimeFormat = "yyyy-MM-dd'T'HH-mm-ss.fff";
    private const string Compressed = ".gz";

    /// <summary>Moves the file aside if it has no room for more bytes. Before a new file begins, old backups are deleted.</summary>
    public static void MakeRoom(string path, int bytes, LogRotation rotation, TimeProvider timeProvider)
    {
        var given = new FileInfo(path);
        var file = given.LinkTarget is null ? given : new FileInfo(given.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
        if (file.Exists && (file.Length == 0 || file.Length + bytes <= rotation.BytesMax))
        {
            return;
        }

        var now = rotation.UsesLocalTime ? timeProvider.GetLocalNow().DateTime : timeProvider.GetUtcNow().UtcDateTime;
        var prefix = $"{Path.ChangeExtension(file.FullName, null)}-";
        var backup = $"{prefix}{now.ToString(TimeFormat, CultureInfo.InvariantCulture)}{file.Extension}";
        Directory.CreateDirectory(file.DirectoryName!);
        if (file.Exists)
        {
            File.Move(file.FullName, backup);
            CreateLike(file.FullName, backup).Dispose();
        }

        DeleteOld(prefix, file, rotation, now);
        if (file.Exists && rotation.Compresses)
        {
            Compress(backup);
        }
    }

    private static void DeleteOld(string prefix, FileInfo file, LogRotation rotation, DateTime now)
    {
        string[] formats = [$"{TimeFormat}'{file.Extension}'", $"{TimeFormat}'{file.Extension}{Compressed}'"];
        DateTime? TimeOf(string path) => path.StartsWith(prefix, StringComparison.Ordinal)
            && DateTime.TryParseExact(path[prefix.Length..], formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
                ? time
                : null;
        var backups = Directory.GetFiles(file.DirectoryName!).Where(path => TimeOf(path) is not null).OrderByDescending(TimeOf);
        foreach (var (index, path) in backups.Index())
        {
            if ((rotation.BackupsMax > 0 && index >= rotation.BackupsMax)
                || (rotation.DaysMax > 0 && (now - TimeOf(path)!.Value).TotalDays > rotation.DaysMax))
            {
                File.Delete(path);
            }
        }
    }

    // The backup goes only when its copy is complete.
    private static void Compress(string backup)
    {
        using (var source = File.OpenRead(backup))
        using (var target = new GZipStream(CreateLike(backup + Compressed, backup), CompressionLevel.Fastest))
        {
            source.CopyTo(target);
        }

        File.Delete(backup);
    }

    // The log has the audit, so a rotation must not let others read it.
    private static FileStream CreateLike(string path, string model)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = File.GetUnixFileMode(model);
        }

        return new FileStream(path, options);
    }
}
