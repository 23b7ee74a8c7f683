namespace Paxos.Bench.Systems;

/// <summary>One process of a cluster.</summary>
internal interface IMember
{
    public string Name { get; }

    /// <summary>Whether it keeps votes: an acceptor, or any member of etcd.</summary>
    public bool Votes { get; }

    /// <summary>Whether it holds the store: a learner, or any member of etcd.</summary>
    public bool Stores { get; }

    /// <summary>Null while it does not run.</summary>
    public int? ProcessId { get; }

    public void Start();

    public Task KillAsync();

    /// <summary>Whether it does its part, and has all that was written.</summary>
    public Task<bool> IsReadyAsync();
}

/// <summary>A cluster whose processes can be ended and started one by one.</summary>
internal interface IMemberSystem : ISystem
{
    public IReadOnlyList<IMember> Members { get; }
}
