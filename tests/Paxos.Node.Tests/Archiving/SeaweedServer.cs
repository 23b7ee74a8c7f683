using System.Diagnostics;

namespace Paxos.Node.Tests.Archiving;

/// <summary>SeaweedFS, with a second user who may only read.</summary>
public sealed class SeaweedServer : S3Server
{
    private const string Users = $$"""
        {"identities": [
          {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "{{Secret}}"}], "actions": ["Admin"]},
          {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "{{Secret}}"}], "actions": ["Read", "List"]}]}
        """;

    protected override ProcessStartInfo Prepare(string folder)
    {
        File.WriteAllText($"{folder}/users.json", Users);
        string[] parts = ["s3", "master", "volume", "filer"];
        return new(
            InstalledProgram.Require("weed", "seaweedfs/bin"),
            [
                "-logdir", folder, "-alsologtostderr=false", "server", "-dir", folder, "-ip=127.0.0.1", "-s3",
                "-s3.config", $"{folder}/users.json", "-s3.port.iceberg=0", "-master.telemetry=false", "-master.volumeSizeLimitMB=64",
                "-volume.max=32", "-master.electionTimeout=200ms", "-master.heartbeatInterval=50ms",
                "-s3.localSocket", $"{folder}/s3.sock", "-filer.localSocket", $"{folder}/filer.sock",
                .. parts.Select(part => $"-{part}.port={(part == "s3" ? Port : FreePorts.Take())}"),
                .. parts.Select(part => $"-{part}.port.grpc={FreePorts.Take()}"),
            ]);
    }
}
