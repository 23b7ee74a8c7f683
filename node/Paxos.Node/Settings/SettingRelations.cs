using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Node.Settings;

/// <summary>The rules between settings. Each setting's own rule is in <see cref="SettingTable"/>.</summary>
/// <param name="settings">The settings, each of them valid.</param>
/// <param name="errors">Collects the violations.</param>
internal sealed class SettingRelations(GivenSettings settings, SettingErrors errors)
{
    /// <summary>A vote must fit into one group commit of the journal, which is at most half a segment.</summary>
    private const int LargeRequestSegmentMebibytes = 16;

    public void Check()
    {
        CheckRoles();
        CheckAddresses();
        CheckPorts();
        CheckNodes();
        CheckDurations();
        CheckRetention();
        CheckRequestSize();
        CheckRestoreSource();
        ReplicaSettings.Check(settings, errors);
        TlsOptionsReader.Check(settings, errors);
    }

    private void CheckRequestSize()
    {
        var requestBytes = settings.Number(SettingTable.MaxRequestBytes);
        var segment = settings.Number(SettingTable.JournalSegment);
        if (requestBytes > NodeOptions.DefaultMaxRequestBytes && segment < LargeRequestSegmentMebibytes)
        {
            errors.Add($"journal-segment-mebibytes must be at least {LargeRequestSegmentMebibytes}, here and on every acceptor, while "
                + $"max-request-bytes is above {NodeOptions.DefaultMaxRequestBytes}. They are {segment} and {requestBytes}.");
        }
    }

    private void CheckRestoreSource()
    {
        if (settings.Text(ArchiveSettings.RestoreAllowEmpty) == "true" && !settings.Has(ArchiveSettings.RestoreFrom))
        {
            errors.Add("begin-allow-empty is true and restore-from is missing, so nothing would be restored. "
                + "Set restore-from to the archive's URL.");
        }
    }

    private void CheckRoles()
    {
        var roles = string.Join(',', settings.Items(SettingTable.Role));
        var hasDisk = settings.HasRole(Role.Acceptor) || settings.HasRole(Role.Learner);
        if (hasDisk && !settings.Has(SettingTable.Data))
        {
            errors.Add($"data is missing: the roles acceptor and learner store data. The role is {roles}.");
        }

        if (!hasDisk && settings.TryGet(SettingTable.Data, out var data))
        {
            errors.Add("data must not be given: only the roles acceptor and learner store data. "
                + $"It is \"{data.Items[0]}\" ({data.Source}), the role is {roles}.");
        }

        if (!settings.HasRole(Role.Client) && settings.TryGet(SettingTable.ClientPorts, out var ports))
        {
            errors.Add("client-ports must not be given: only the role client serves applications. "
                + $"They are {string.Join(',', ports.Items)} ({ports.Source}), the role is {roles}.");
        }
    }

    private void CheckAddresses()
    {
        var listen = settings.Text(SettingTable.ListenAddress);
        if (SettingRule.IsUnspecified(listen) && !settings.Has(SettingTable.AdvertiseAddress))
        {
            errors.Add($"advertise-address is missing: nobody can connect to the listen-address {listen}.");
        }
    }

    private void CheckPorts()
    {
        var ports = new List<(Setting Setting, int Port)>
        {
            (SettingTable.WebPort, settings.Number(SettingTable.WebPort)),
            (SettingTable.PeerPort, settings.Number(SettingTable.PeerPort)),
        };
        if (settings.Has(SettingTable.MetricsPort))
        {
            ports.Add((SettingTable.MetricsPort, settings.Number(SettingTable.MetricsPort)));
        }

        if (settings.HasRole(Role.Client))
        {
            ports.AddRange(settings.ClientPorts().Select(port => (SettingTable.ClientPorts, port)));
        }

        foreach (var group in ports.GroupBy(port => port.Port).Where(group => group.Count() > 1))
        {
            var names = string.Join(" and ", group.Select(port => port.Setting.Name));
            errors.Add($"{names} must differ: a port speaks one protocol. Each is set to {group.Key}.");
        }
    }

    private void CheckNodes()
    {
        var acceptors = settings.Endpoints(SettingTable.Acceptors);
        if (acceptors.Count > Configuration.AcceptorsMax)
        {
            errors.Add($"acceptors must be 1 to {Configuration.AcceptorsMax} nodes. They are {acceptors.Count}.");
        }

        var name = settings.Text(SettingTable.Name);
        if (!settings.HasRole(Role.Acceptor) && acceptors.Any(acceptor => acceptor.Name == name))
        {
            errors.Add($"acceptors must not name this node, '{name}': its role is {string.Join(',', settings.Items(SettingTable.Role))}.");
        }

        foreach (var group in acceptors.Concat(settings.Endpoints(SettingTable.Peers)).Distinct().GroupBy(node => node.Name))
        {
            if (group.Count() > 1)
            {
                var addresses = string.Join(" and ", group.Select(node => node.Address));
                errors.Add($"acceptors and peers must give one address per name. '{group.Key}' has {addresses}.");
            }
        }
    }

    private void CheckDurations()
    {
        var heartbeat = settings.Number(SettingTable.Heartbeat);
        var minimum = settings.Number(SettingTable.ElectionMinimum);
        var maximum = settings.Number(SettingTable.ElectionMaximum);
        if (minimum < 4 * heartbeat)
        {
            errors.Add("election-minimum-milliseconds must be at least four times heartbeat-milliseconds, "
                + $"so that one lost heartbeat does not cause an election. They are {minimum} and {heartbeat}.");
        }

        if (maximum <= minimum)
        {
            errors.Add($"election-maximum-milliseconds must be above election-minimum-milliseconds. They are {maximum} and "
                + $"{minimum}.");
        }

        var interval = settings.Number(SettingTable.GossipProbeInterval);
        var timeout = settings.Number(SettingTable.GossipAckTimeout);
        if (timeout >= interval)
        {
            errors.Add($"gossip-ack-timeout-milliseconds must be below gossip-probe-interval-milliseconds, so that others can still try "
                + $"within the interval. They are {timeout} and {interval}.");
        }
    }

    private void CheckRetention()
    {
        var retention = settings.Text(SettingTable.AutoCompactionRetention);
        var mode = settings.Text(SettingTable.AutoCompactionMode);
        var isNumber = RetentionText.TryParseNumber(retention, out var number);
        if (!isNumber && mode == SettingTable.Revision)
        {
            errors.Add($"auto-compaction-retention must be a number of revisions while auto-compaction-mode is {SettingTable.Revision}. "
                + $"It is \"{retention}\".");
        }

        if (isNumber && mode == SettingTable.Periodic && number > RetentionText.Longest.TotalHours)
        {
            errors.Add($"auto-compaction-retention must be at most {RetentionText.Longest.TotalHours} hours while auto-compaction-mode is "
                + $"{SettingTable.Periodic}. It is {retention}.");
        }
    }
}
