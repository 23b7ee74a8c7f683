using System.Text.Json;
using System.Text.Json.Nodes;

namespace Paxos.Node.Settings.Etcd;

/// <summary>Reads etcd's flags for where the log goes.</summary>
internal static class EtcdLog
{
    private const string Switch = "enable-log-rotation";
    private const string Config = "log-rotation-config-json";
    private const int DefaultMebibytes = 100;

    /// <summary>Where etcd would keep every backup for ever, and so fill the disk.</summary>
    private const int DefaultBackups = 10;

    public static IReadOnlyList<string> ReadOutputs(GivenFlags flags) =>
    [
        .. flags.Items(flags.Has("log-output") ? "log-output" : "log-outputs").Select(output => output switch
        {
            "default" or "systemd/journal" or "/dev/stderr" => "stderr",
            "/dev/stdout" => "stdout",
            _ => output,
        }).Distinct(),
    ];

    /// <summary>Null if no file is rotated. Errors are added to <paramref name="flags"/>.</summary>
    public static LogRotation? ReadRotation(GivenFlags flags, IReadOnlyList<string> outputs)
    {
        if (!flags.IsOn(Switch))
        {
            return null;
        }

        if (outputs.All(output => output is "stdout" or "stderr"))
        {
            flags.Warnings.Add($"No effect: --{Switch}. --log-outputs names no file.");
            return null;
        }

        try
        {
            var config = JsonNode.Parse(flags.Text(Config), new() { PropertyNameCaseInsensitive = true })?.AsObject() ?? [];
            int Number(string key) => Math.Max(0, (int?)config[key] ?? 0);
            bool IsOn(string key) => (bool?)config[key] ?? false;
            var (mebibytes, days, backups) = (Number("maxsize"), Number("maxage"), Number("maxbackups"));
            if (days == 0 && backups == 0)
            {
                backups = DefaultBackups;
                flags.Warnings.Add($"--{Config} has neither maxage nor maxbackups, so the newest {backups} rotated logs are kept.");
            }

            return new((long)(mebibytes > 0 ? mebibytes : DefaultMebibytes) << 20, days, backups, IsOn("compress"), IsOn("localtime"));
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or FormatException or ArgumentException)
        {
            flags.Reject(Config, """JSON such as {"maxsize": 100, "maxage": 7, "maxbackups": 5, "compress": true}""");
            return null;
        }
    }
}
