using System.Diagnostics;

namespace Paxos.Node.Tests.Archiving;

public sealed class MinioServer : S3Server
{
    protected override ProcessStartInfo Prepare(string folder) =>
        new(InstalledProgram.Require("minio", "minio/bin"), ["server", "--quiet", $"--address=127.0.0.1:{Port}", $"{folder}/data"])
        {
            Environment =
            {
                ["HOME"] = folder,
                ["MINIO_ROOT_USER"] = "writer",
                ["MINIO_ROOT_PASSWORD"] = Secret,
                ["MINIO_BROWSER"] = "off",
                ["MINIO_UPDATE"] = "off",
            },
        };
}
