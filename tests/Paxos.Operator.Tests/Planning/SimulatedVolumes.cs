using k8s.Models;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What comes of a request for a larger volume.</summary>
public enum Expansion
{
    Online,

    /// <summary>The file system grows at the next mount.</summary>
    Offline,

    /// <summary>The kubelet reports an error, and cannot mount the volume again.</summary>
    FailsOnHost,

    /// <summary>The same with an older kubelet, which reports nothing.</summary>
    FailsSilently,

    /// <summary>The volume mounts, but its file system never grows.</summary>
    StaysSmall,

    Infeasible,

    /// <summary>No controller reacts.</summary>
    Ignored,
}

/// <summary>The storage system of <see cref="SimulatedCluster"/>.</summary>
internal sealed class SimulatedVolumes
{
    public const string MissingClass = "fsat";
    public const string Error = "the storage system says no";

    public Expansion Expansion { get; set; }

    /// <summary>The class that a webhook gives to every new claim; null if there is none.</summary>
    public string? ForcedClass { get; set; }

    /// <summary>Sets the status of a claim that was just written. A change that an API server would refuse fails the test.</summary>
    public V1PersistentVolumeClaim Provide(V1PersistentVolumeClaim claim, V1PersistentVolumeClaim? before, DateTimeOffset now)
    {
        if (before is null)
        {
            claim.Spec.StorageClassName = ForcedClass ?? claim.Spec.StorageClassName;
        }

        if (claim.Spec.StorageClassName == MissingClass)
        {
            claim.Status = new() { Phase = "Pending" };
            return claim;
        }

        claim.Spec.VolumeName = $"volume-of-{claim.Name()}";
        claim.Status = before is null || Expansion == Expansion.Online ? Granted(claim) : before.Status;
        if (before is not null && Claims.RequestOf(claim).ToDecimal() is var size && size != Claims.RequestOf(before).ToDecimal())
        {
            Assert.True(size > Claims.CapacityOf(before)!.ToDecimal(), $"{claim.Name()} must request more than its capacity.");
            string[] types = Expansion switch
            {
                Expansion.Online => [],
                Expansion.Ignored => ["Unused"],
                Expansion.Infeasible => ["Resizing", "ControllerResizeError"],
                Expansion.FailsOnHost => ["FileSystemResizePending", "NodeResizeError"],
                _ => ["FileSystemResizePending"],
            };
            claim.Status.Conditions = [.. types.Select(type => new V1PersistentVolumeClaimCondition
            {
                Type = type, Status = "True", Message = Error, LastTransitionTime = now.UtcDateTime,
            })];
        }

        return claim;
    }

    /// <summary>Returns whether a new pod gets its volume.</summary>
    public bool Mount(V1PersistentVolumeClaim? claim)
    {
        if (claim?.Status.Conditions is not [{ Type: "FileSystemResizePending" }, ..])
        {
            return claim?.Spec.StorageClassName != MissingClass;
        }

        claim.Status = Expansion == Expansion.Offline ? Granted(claim) : claim.Status;
        return Expansion is not (Expansion.FailsOnHost or Expansion.FailsSilently);
    }

    private static V1PersistentVolumeClaimStatus Granted(V1PersistentVolumeClaim claim) =>
        new() { Phase = "Bound", Capacity = claim.Spec.Resources.Requests };
}
