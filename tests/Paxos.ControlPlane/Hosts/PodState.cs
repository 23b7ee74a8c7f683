namespace Paxos.ControlPlane.Hosts;

/// <summary>How a pod is. It has no address, so that nobody calls a pod that only says that it runs.</summary>
internal sealed record PodState
{
    /// <summary>It runs, and is ready.</summary>
    public static PodState Ready { get; } = new() { IsReady = true };

    /// <summary>It runs, and is not ready.</summary>
    public static PodState NotReady { get; } = new();

    /// <summary>It has ended well.</summary>
    public static PodState Succeeded { get; } = new() { Phase = "Succeeded" };

    /// <summary><c>Pending</c>, <c>Running</c> or <c>Succeeded</c>.</summary>
    public string Phase { get; init; } = "Running";

    /// <summary>Whether all its containers are ready.</summary>
    public bool IsReady { get; init; }

    /// <summary>Why a container waits, such as <c>ImagePullBackOff</c> or <c>CrashLoopBackOff</c>; null when it runs.</summary>
    public string? WaitingReason { get; init; }

    /// <summary>The message in the pod's status.</summary>
    public string Message { get; init; } = "";

    /// <summary>How often its containers were started again.</summary>
    public int Restarts { get; init; }
}
