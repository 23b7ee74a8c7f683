using Paxos.Administration.Connections;

namespace Paxos.Bench.Systems;

/// <summary>A cluster to measure: processes on loopback with their data on a disk, gone when it is disposed.</summary>
internal interface ILoadTarget : IAsyncDisposable
{
    /// <summary>What the tables call it.</summary>
    public string Name { get; }

    /// <summary>Where clients connect.</summary>
    public IReadOnlyList<Endpoint> Endpoints { get; }

    /// <summary>Its processes.</summary>
    public IReadOnlyList<int> ProcessIds { get; }

    /// <summary>The options with which the Go client connects and logs in.</summary>
    public IReadOnlyList<string> LoginOptions => [];
}

/// <summary>Such a cluster whose leader can be killed.</summary>
internal interface ISystem : ILoadTarget
{
    /// <summary>Kills the process that leads, and starts it again when <paramref name="meanwhile"/> is done.</summary>
    /// <param name="meanwhile">What is measured while it is gone, given where clients can still connect.</param>
    public Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile);
}
