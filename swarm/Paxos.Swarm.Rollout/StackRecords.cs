using System.Globalization;
using System.Text.Json;
using Paxos.Administration.Failures;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Keeps a stack's record in a Docker config that is no part of the stack. A config cannot change, so its name has a version.
/// </summary>
internal sealed class StackRecords(DockerCli docker, string stack)
{
    private int? version;
    private string? text;

    private string Label => $"paxos.dev/record={stack}";

    private string Prefix => $"{stack}_record-";

    /// <summary>Returns null if the swarm has none.</summary>
    /// <exception cref="CommandFailure">It is damaged.</exception>
    public async Task<StackRecord?> ReadAsync(CancellationToken cancellationToken)
    {
        version = (await ListAsync(cancellationToken)).Max(it => (int?)it);
        if (version is null)
        {
            return null;
        }

        var name = $"{Prefix}{version}";
        text = (await docker.RunAsync(["config", "inspect", "--format", """{{printf "%s" .Spec.Data}}""", name], cancellationToken)).Trim();
        try
        {
            return JsonSerializer.Deserialize(text, StackRecordJson.Default.StackRecord) ?? throw new JsonException("It is null.");
        }
        catch (JsonException failure)
        {
            throw CommandFailure.Rejected($"The config {name} must be the record that paxosctl wrote: {failure.Message} Nothing was "
                + $"changed. Check that the resource names the hosts with the data, and remove it: docker config rm {name}");
        }
    }

    /// <exception cref="CommandFailure">Somebody else has changed it since it was read.</exception>
    public async Task SaveAsync(StackRecord record, CancellationToken cancellationToken)
    {
        var next = JsonSerializer.Serialize(record, StackRecordJson.Default.StackRecord);
        if (next == text)
        {
            return;
        }

        var older = await ListAsync(cancellationToken);
        if (older.Max(it => (int?)it) != version)
        {
            throw CommandFailure.Rejected($"Another command has changed '{stack}' meanwhile. Wait until it ends, and run this one again.");
        }

        version = (version ?? 0) + 1;
        await docker.RunAsync(["config", "create", "--label", Label, $"{Prefix}{version}", "-"], cancellationToken, next);
        text = next;
        if (older.Count > 0)
        {
            await docker.RunAsync(["config", "rm", .. older.Select(number => $"{Prefix}{number}")], cancellationToken);
        }
    }

    private async Task<IReadOnlyList<int>> ListAsync(CancellationToken token) =>
    [
        .. from name in await docker.ReadLinesAsync(token, "config", "ls", "--format", "{{.Name}}", "--filter", $"label={Label}")
           let number = int.TryParse(name.Replace(Prefix, ""), CultureInfo.InvariantCulture, out var parsed) ? parsed : 0
           where number > 0
           select number,
    ];
}
