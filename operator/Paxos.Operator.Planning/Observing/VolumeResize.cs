using k8s.Models;

namespace Paxos.Operator.Planning.Observing;

/// <summary>What Kubernetes reports about a volume's expansion. A controller enlarges the disk, and the kubelet the file system.</summary>
internal sealed class VolumeResize(V1PersistentVolumeClaim? claim, V1Pod? pod)
{
    /// <summary>Most kubelets grow the file system under the running pod, at their next sync, every 60 to 90 s.</summary>
    private static readonly TimeSpan OnlineTimeout = TimeSpan.FromMinutes(3);

    /// <summary>The kind of error with its text; null if none is reported.</summary>
    public string? Error => FindError("Node") ?? FindError("Controller");

    /// <summary>Whether the kubelet has failed. It tries again before each mount, so a new pod would not start.</summary>
    public bool FailsOnHost => FindError("Node") is not null;

    /// <summary>A claim also has conditions that tell of no expansion, such as Unused.</summary>
    public bool HasBegun => Find("Resizing") is not null || AwaitsFileSystem || Error is not null;

    public bool AwaitsFileSystem => Pending is not null;

    /// <summary>Whether the pod is newer than the larger disk, so that another restart cannot help.</summary>
    public bool WasRestarted => pod?.CreationTimestamp() > Pending?.LastTransitionTime;

    private V1PersistentVolumeClaimCondition? Pending => Find("FileSystemResizePending");

    /// <summary>Whether the file system should have grown under the present pod by now.</summary>
    public bool IsOverdue(DateTimeOffset now) => Pending is { } pending
        && !(now < NodeView.ToUtc(WasRestarted ? pod!.CreationTimestamp() : pending.LastTransitionTime) + OnlineTimeout);

    private V1PersistentVolumeClaimCondition? Find(string type) =>
        claim?.Status?.Conditions?.FirstOrDefault(condition => condition.Type == type && condition.Status == "True");

    private string? FindError(string side) => Find($"{side}ResizeError") is { } error
        ? $"{error.Type}: {error.Message?.ReplaceLineEndings(" ").TrimEnd('.', ' ')}"
        : claim?.Status?.AllocatedResourceStatuses?.Values
            .FirstOrDefault(status => status == $"{side}ResizeInfeasible" || status == $"{side}ResizeFailed");
}
