namespace Paxos.Testing;

/// <summary>How long a test waits before it gives up. Only a failing test waits that long, so each allows for a busy machine.</summary>
public static class TimeLimits
{
    /// <summary>A response or signal from a thread or server that is running. It takes milliseconds once that gets a core.</summary>
    public static readonly TimeSpan Response = TimeSpan.FromSeconds(30);

    /// <summary>A process starts or ends, or a cluster reaches a state. That takes seconds, with elections and flushes to disk.</summary>
    public static readonly TimeSpan Process = TimeSpan.FromMinutes(1);

    /// <summary>Work of many steps under one limit, such as a series of restarts or etcdctl's minute of load.</summary>
    public static readonly TimeSpan Procedure = TimeSpan.FromMinutes(3);

    /// <summary>A control plane, kubectl, helm or the operator reacts. Tests share the control plane, whose controllers back off.</summary>
    public static readonly TimeSpan Kubernetes = TimeSpan.FromMinutes(3);

    /// <summary>The operator changes a cluster of real nodes, one pod at a time. A quiet machine needs a tenth of it.</summary>
    public static readonly TimeSpan Rollout = TimeSpan.FromMinutes(5);

    /// <summary>A parser reads all its inputs. This is some hundred times what it needs, and catches one that never returns.</summary>
    public static readonly TimeSpan Parsing = TimeSpan.FromMinutes(5);
}
