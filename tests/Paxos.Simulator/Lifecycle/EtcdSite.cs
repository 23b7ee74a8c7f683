using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Simulator.Lifecycle.Owning;
using Paxos.Simulator.Replicating;

namespace Paxos.Simulator.Lifecycle;

/// <summary>The model of etcd that the replicas' own runs have, as a site.</summary>
internal sealed class EtcdSite : ISite
{
    private readonly Region region;
    private readonly ReplicaWorld world;

    public EtcdSite(Region region)
    {
        this.region = region;
        world = new ReplicaWorld(region.Random, region.Scenario.Trace) { Agenda = region.Agenda, Judge = { IsSuspended = true } };
        Model = new StoreCluster(world, Sites.Etcd) { IsEtcd = true, HidesPasswords = region.Random.Chance(0.3) };
        world.Clusters.Add(Model);
    }

    public StoreCluster Model { get; }

    public bool IsUp => !Model.IsStopped;

    public ModelSource Connect() => new(world);

    public void Start(Manifest manifest)
    {
        Model.IsStopped = false;
        Model.Incarnation++;
    }

    public void Stop(bool isGraceful) => Model.IsStopped = true;

    public void Send(Caller? caller, Operation operation, RequestKind kind, Action<OperationResult?> respond) => respond(kind switch
    {
        _ when !IsUp => null,
        not RequestKind.Write => Model.Store.Read(Caller.Wrap(caller, operation)),
        _ when Model.Alarms.Count > 0 && operation is not AccessOperation => new FailedResult(StoreError.Corrupt, "corrupt cluster"),
        _ => Model.Run(operation),
    });

    public SiteStatus? ReadStatus() => IsUp ? new(region.GetUtcNow(), Model.Id, $"{Model.Alarms.Count} alarms") : null;
}
