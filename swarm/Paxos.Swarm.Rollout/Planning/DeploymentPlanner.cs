using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>
/// Plans a deployment, as a pure function of the resource and of what the swarm, the cluster and the TLS folder say. Whatever it can
/// refuse, it refuses before anything changes.
/// </summary>
internal sealed class DeploymentPlanner
{
    private readonly StackObservation observed;
    private readonly DeploymentOptions options;
    private readonly StackRecord? known;

    /// <summary>See <see cref="RecoveryName"/>.</summary>
    private readonly long store;

    /// <summary>See <see cref="StackRecord.Choice"/>.</summary>
    private readonly long choice;

    /// <summary>The TLS and users that the store has now; null for a new one.</summary>
    private readonly SecurityRecord? former;

    /// <exception cref="CommandFailure">The resource is refused for the TLS or the users that the stack has.</exception>
    public DeploymentPlanner(PaxosCluster cluster, StackObservation observed, DeploymentOptions options)
    {
        this.observed = observed;
        this.options = options;
        known = DiskRules.Recall(cluster.Metadata.Name, observed);
        (Cluster, former) = StackDefaults.Apply(cluster, observed, known);
        former = options.Recovery is null or RecoverySource.Volumes ? former : null;
        choice = options.Recovery is null ? known?.Choice ?? 0 : RecoveryRules.ChooseNew(Name, observed, known);
        store = options.Recovery switch
        {
            null => RecoveryRules.FindPresent(Name, observed, known, StampRules.AreRead(Cluster.Spec.Version)),
            RecoverySource.Volumes => options.Volumes,
            _ => choice,
        };

        // Learners that wait for a snapshot serve nothing before they have all of it.
        known = known?.Snapshot is not null && observed.Serves.IsYes ? known.AsRestored() : known;

        // Running nodes keep their web ports and their names, even when other nodes or the version change.
        var webPorts = Kept.Where(service => service.Ports.ContainsKey(NodeImage.WebPort))
            .ToDictionary(service => service.Node, service => service.Ports[NodeImage.WebPort], StringComparer.Ordinal);
        var stack = StackGenerator.Generate(Cluster, webPorts).AdaptTo(observed.LoggingDriver, observed.EngineMajor);
        var services = stack.Services.Select(plan => plan with { Recovery = store, Choice = choice });
        Stack = stack with { Services = [.. services.Select(AwaitSnapshot).Select(KeepSecurityMark)] };
    }

    /// <summary>The resource with what it leaves out.</summary>
    public PaxosCluster Cluster { get; }

    /// <summary>The desired services, without their TLS settings.</summary>
    public StackPlan Stack { get; }

    /// <summary>The services that the deployment continues with.</summary>
    public IReadOnlyList<StackService> Kept => options.Recovery is null ? observed.Services : [];

    public bool NeedsFolder => Cluster.Spec.Tls.IsEnabled || DisablesUsers || Kept.Any(service => service.Tls != TlsStage.Off);

    public TlsStage Stage => ServiceTls.StageOf(Cluster.Spec.Tls);

    private string? Security => options.Renews ? known?.Security : Cluster.Security!.Record.ToText();

    private string Name => Cluster.Metadata.Name;

    private bool DisablesUsers => !Cluster.Spec.Auth.Enabled && (former?.Auth.Enabled == true || Kept.Any(service => service.HasUsers));

    // What is recorded until users are switched, so that a revert after an interruption neither locks nor opens the store.
    private string? Interim => former switch
    {
        { Auth.Enabled: false } when Cluster.Spec.Auth.Enabled => (former with { Tls = Cluster.Security!.Record.Tls }).ToText(),
        _ => DisablesUsers ? former?.ToText() : null,
    };

    // It stays in the services until the store has served, so that no deployment in between starts an empty one.
    private string? AwaitedSnapshot => options.Recovery is null ? known?.Snapshot : options.Snapshot;

    /// <param name="folder">Null unless <see cref="NeedsFolder"/>.</param>
    /// <exception cref="CommandFailure">The deployment is refused.</exception>
    public DeploymentPlan Plan(FolderObservation? folder, DateTimeOffset now)
    {
        var difference = new StackDifference(folder?.Secured ?? Stack, Kept, observed.Hosts, observed.Record);
        StackRules.CheckImage(difference);
        if (options.Scales && (DisablesUsers || (Stage == TlsStage.Off && NeedsFolder)))
        {
            throw CommandFailure.Rejected(
                "Scaling with this file would disable TLS or authentication. Correct spec.tls and spec.auth, or deploy the file first.");
        }

        StackRules.CheckSecrets(Cluster.Spec, observed);
        StackRules.CheckNetwork(Stack, observed);
        StackLayout.Check(Cluster, observed);
        var labels = new PlacementLabels(observed.Hosts, Name).Plan(Stack).Concat(StackLayout.Record(Cluster, Stack, observed.Hosts));
        if (folder is not null)
        {
            TlsRules.CheckGeneration(Name, folder, known);
        }

        List<DeploymentStep> steps = [.. labels, .. folder is null ? [] : new[] { new WriteFolder(folder.Root, folder.Issued) }];
        if (options.Recovery is { } source)
        {
            return PlanRecovery(source, difference, steps);
        }

        CheckChange(difference, folder, now);
        if (StampRules.AreLeftOver(Name, observed, known))
        {
            steps.Add(new RemoveStamps(StampVolume.NameIn(Name)));
        }

        if (AwaitedSnapshot is not null)
        {
            steps.Add(new Warn($"The recovery of '{Name}' was interrupted. If its snapshot had not arrived, the nodes wait for it, and "
                + "you must repeat it: paxosctl swarm recover -f FILE --snapshot FILE --yes"));
        }

        if (Cluster.Spec.Backup is null && Kept.Any(it => KeptSettings.VariableOf(it.Spec, NodeImage.VariableOf("archive")) is not null))
        {
            steps.Add(new Warn("The file has no spec.backup, so backups stop. The archive keeps what it has."));
        }

        var doubtful = FindDoubtful(difference);
        if (doubtful.Count > 0)
        {
            steps.Add(new Warn($"The hosts of {string.Join(", ", doubtful)} are not known to have their volumes, so these form no new "
                + "cluster. If the store does not come back, correct the hosts, or see: paxosctl swarm recover -f FILE"));
        }

        var stack = Stack with { Services = [.. Stack.Services.Select(plan => doubtful.Contains(plan.Name) ? plan.AsJoining() : plan)] };
        var disks = doubtful.Count > 0 ? [] : StackRecord.ListDisks(Stack, observed.Hosts);
        var record = (known ?? new() { Disks = disks }) with { Defaults = Cluster.Status.Defaults, Security = Security };
        return new(stack, record, [.. steps, new SaveRecord(Interim), .. PlanChange(difference)]);
    }

    private ServicePlan AwaitSnapshot(ServicePlan plan) => AwaitedSnapshot is { } file && plan.Roles.Contains(NodeNames.Learner)
        ? plan.With(NodeImage.VariableOf("restore-from"), $"{NodeImage.DataFolder}/{file}")
        : plan;

    // A renewal sets no users, so it records none either.
    private ServicePlan KeepSecurityMark(ServicePlan plan)
    {
        if (!options.Renews)
        {
            return plan;
        }

        var labels = plan.ServiceLabels.Where(label => label.Key != SecurityRecord.Mark).ToDictionary();
        if (Kept.FirstOrDefault(service => service.Node == plan.Name)?.LabelOf(SecurityRecord.Mark) is { } mark)
        {
            labels[SecurityRecord.Mark] = mark;
        }

        return plan with { ServiceLabels = labels };
    }

    private DeploymentPlan PlanRecovery(RecoverySource source, StackDifference difference, List<DeploymentStep> steps)
    {
        RecoveryRules.Check(Cluster.Spec, Stack, observed, source);
        var (stack, disks) = (Stack, StackRecord.ListDisks(Stack, observed.Hosts));
        var beginning = "A new cluster begins on new volumes, without the writes that its source lacks.";
        if (source == RecoverySource.Volumes)
        {
            // The hosts are not known to have those volumes, so no empty cluster may form there, also after an interruption.
            RecoveryRules.CheckVolumes(Stack, observed, store);
            stack = Stack with { Services = [.. Stack.Services.Select(it => it.Role == NodeNames.Acceptor ? it.AsJoining() : it)] };
            disks = [.. disks.Select(disk => disk with { HostId = null })];
            beginning = $"The store on the volumes {RecoveryName.Of(store)} comes back, without the writes of any later one.";
        }

        steps.Add(new Warn($"{beginning} The former cluster does not serve here ({observed.Health.Reason}). Make sure that its nodes run "
            + "nowhere: a majority behind a partition would keep serving."));
        if (known is not null && known.Recovery != store)
        {
            steps.Add(new Warn($"To take this back, remove the stack, and run: {RecoveryRules.DescribeCommand(known.Recovery)}"));
        }

        var record = new StackRecord
        {
            Defaults = Cluster.Status.Defaults,
            Security = Security,
            Disks = disks,
            Recovery = store,
            Choice = choice,
            IsRestoring = source == RecoverySource.Snapshot,
            Snapshot = options.Snapshot,
            Credentials = known?.Credentials,
            Users = known?.Users,
        };

        // Until the record is saved, a deployment brings the former cluster back.
        steps.AddRange(observed.Services.Count > 0 ? [new RemoveServices(), new SaveRecord()] : [new SaveRecord()]);
        return new(stack, record, [.. steps, .. PlanChange(difference)]);
    }

    private void CheckChange(StackDifference difference, FolderObservation? folder, DateTimeOffset now)
    {
        if (known is { IsRestoring: true, Snapshot: null })
        {
            throw CommandFailure.Rejected($"The recovery of '{Name}' has not restored its snapshot, so keys may be missing. No service "
                + "was changed. Repeat it: paxosctl swarm recover -f FILE --snapshot FILE --yes");
        }

        RecoveryRules.CheckServicesAgree(Name, observed, store);
        StackRules.CheckRemovals(difference, observed);
        if (folder is not null && !options.AllowsDowntime)
        {
            TlsRules.CheckApplications(observed, Stage);
            TlsRules.CheckRollable(folder, Kept, now);
        }

        if (options.Renews)
        {
            StackRules.CheckOnlyCertificatesChange(difference);
        }

        if (Kept.Count > 0)
        {
            AcceptorChanges.Plan(difference, observed.Leader, options.AllowsDowntime);
        }

        DiskRules.CheckHosts(difference, observed);
        if (!options.AllowsDowntime)
        {
            // Hosts where no store was seen to serve may be the wrong ones. Acceptors that leave them form no cluster elsewhere.
            if (known is { Disks.Count: > 0 } && (known.ClusterId is not null || Kept.Count > 0))
            {
                DiskRules.Check(difference, known, observed);
            }

            StackRules.CheckQuorum(difference);
        }
    }

    // A stack that was removed before there were records has left only the label of its layout.
    private IReadOnlyList<string> FindDoubtful(StackDifference difference) =>
        DiskRules.IsLed(observed) ? []
        : known is not null ? DiskRules.FindDoubtful(difference, known)
        : observed.Record is null && StackLayout.IsRecordedElsewhere(Cluster, Stack, observed.Hosts)
            ? DiskRules.FindDoubtful(difference, new() { Disks = [] })
            : [];

    private IEnumerable<DeploymentStep> PlanChange(StackDifference difference)
    {
        var spec = Cluster.Spec;
        var stages = Kept.Select(service => service.Tls).ToList();

        // The change removes the labels that tell of quotas and users, and may end the TLS that root's certificate needs.
        if (!options.Renews && spec.Quotas.Count == 0 && Kept.Any(service => service.LabelOf(ServicePlan.QuotasLabel) is not null))
        {
            yield return new SetQuotas();
        }

        // The nodes of a closed cluster keep authentication on until they run with the setting insecure.
        var lacksSetting = Kept.Any(service => !service.Variables.Contains(VersionSettings.InsecureVariable));
        if (DisablesUsers && (Kept.Count == 0 || (lacksSetting && VersionSettings.HasClosedClusters(spec.Version))))
        {
            stages = [Stage != TlsStage.Off ? Stage : stages.Count > 0 ? stages.Min() : ServiceTls.StageOf(former!.Tls)];
            yield return new ChangeServices(stages[0], ["Start every node with the setting insecure."], Interim);
        }

        // A revoked password must not wait for restarts, which wait for every host. But Swarm is about to stop the nodes of a host that
        // was renamed, and if the store stops with them, only the change of the services brings it back.
        var keepsServing = observed.Serves.IsYes
            && HostFailures.AreEnough(Kept, service => !service.HasDisk || observed.Hosts.HolderOf(service.Constraints) is not null);
        var mustMove = ServiceTls.MustMove(stages, Stage);
        var isUrgent = keepsServing && difference.Restarted.Count > 0 && !mustMove && !options.Renews;
        if (DisablesUsers || (isUrgent && former?.Auth.Enabled == true))
        {
            yield return PlanUsers();
        }

        var interim = spec.Auth.Enabled ? Interim : null;
        if (mustMove)
        {
            yield return new Warn("TLS: moving between plaintext and TLS. Every node restarts twice, and accepts both in between.");
            yield return new ChangeServices(TlsStage.Moving, [], interim);
        }

        const string Upload = "Send the snapshot to a learner. The store serves when it has all of it. Then the learners restart once.";
        yield return options.Recovery == RecoverySource.Snapshot
            ? new StartFromSnapshot(Stage, [.. Describe(difference), Upload])
            : new ChangeServices(Stage, [.. Describe(difference)], interim);
        if (!options.Renews && spec.Auth.Enabled)
        {
            yield return PlanUsers();
        }

        if (!options.Renews && interim is not null)
        {
            // Only the labels change, which now say that the users are on.
            yield return new ChangeServices(Stage, []);
        }

        if (!options.Renews && spec.Quotas.Count > 0)
        {
            yield return new SetQuotas();
        }
    }

    private SetUsers PlanUsers() =>
        new(Cluster.Spec.Auth.Enabled, [.. (known?.Users ?? []).Except(Cluster.Spec.Auth.PresentUsers.Select(user => user.Name))]);

    private IEnumerable<string> Describe(StackDifference difference)
    {
        var added = difference.Added.Select(plan => plan.HasDisk
            ? $"  {plan.Name}, with the volume {Name}_{plan.Volume} on {observed.Hosts.HolderOf(plan.Constraints)?.Name}"
            : $"  {plan.Name}");
        (string Title, IEnumerable<string> Lines)[] groups =
        [
            ("Start:", added),
            ("Change without a restart:", difference.Describe(difference.Relabelled)),
            (options.AllowsDowntime ? "Change at once:" : "Change one after another:", difference.Describe(difference.Restarted)),
        ];
        return groups.Where(group => group.Lines.Any()).SelectMany(group => group.Lines.Prepend(group.Title))
            .DefaultIfEmpty("All services are up to date.");
    }
}
