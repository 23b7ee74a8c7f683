using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Node.Replication.Source;

/// <summary>Translates the feeder's calls, except for its watch, into the source's API.</summary>
internal sealed class SourceCalls(SourceConnection source, SourceIdentity target)
{
    private const int ConcurrentLeaseReads = 256;
    private const int MemberUrlsMax = 4;

    public async Task RunAsync(SourceCall call)
    {
        // Another cluster may have taken the address, and must not be fenced. The read also brings a lagging member up to date.
        if (call is SetSourceAlarm or CommandSource or ReadSourceLeases or ReadSourceUsers)
        {
            await source.IdentifyAsync(target);
        }

        await (call switch
        {
            ProbeSource it => SetAsync(it, ProbeAsync()),
            ReadSourceRange it => SetAsync(it, ReadRangeAsync(it)),
            ReadSourceKeys it => SetAsync(it, ReadKeysAsync(it)),
            SurveySource it => SurveyAsync(it.Sizes),
            CountSourceKeys it => SetAsync(it, CountAsync(it.Revision)),
            ReadSourceLeases it => SetAsync(it, source.Kind == SourceKind.Paxos ? ReadGrantsAsync() : ReadLeasesAsync(it.Known)),
            ReadUsersVersion it => SetAsync(it, new SourceUsers(source, target).ReadVersionAsync()),
            ReadSourceUsers it => SetAsync(it, new SourceUsers(source, target).ReadAsync()),
            ReadSourceQuotas it => SetAsync(it, ReadQuotasAsync()),
            ReadSourceMembers it => ReadMembersAsync(it),
            CheckWayBack it => SetAsync(it, CheckWayBackAsync(it)),
            SetSourceAlarm it => SetAlarmAsync(it),
            CommandSource it => source.ExchangeAsync<ReplicaResult>(it.Operation, target),
            _ => throw new UnreachableException($"Unknown call: {call.GetType().Name}."),
        });
    }

    private static async Task SetAsync<TResult>(SourceCall<TResult> call, Task<TResult> result) => call.Result = await result;

    private async Task<SourceProbe> ProbeAsync()
    {
        var probe = await source.IdentifyAsync(target);
        var maintenance = new Maintenance.MaintenanceClient(source.Channel);

        // Listing alarms is a write to etcd's log, so the status says first whether there are any.
        if (probe.Kind != SourceKind.Etcd || (await source.CallAsync(call => maintenance.StatusAsync(new(), call))).Errors.Count == 0)
        {
            return probe;
        }

        var listed = await source.CallAsync(call => maintenance.AlarmAsync(new(), call));
        return probe with
        {
            Alarms = [.. listed.Alarms.Where(it => it.Alarm == AlarmType.Corrupt).Select(it => it.MemberID)],
            IsFull = listed.Alarms.Any(it => it.Alarm == AlarmType.Nospace),
        };
    }

    private async Task SurveyAsync(SourceSizes sizes)
    {
        // A member makes its snapshot without asking the others. After this read it has the revision that will be copied.
        await source.IdentifyAsync(target);
        try
        {
            await new SizePages(sizes).DownloadAsync(source);
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.Unimplemented)
        {
            // The sizes stay unknown, so every page is small.
        }
    }

    private async Task<SourcePage> ReadKeysAsync(ReadSourceKeys read)
    {
        var pages = new List<SourcePage>();
        foreach (var keys in read.Keys.Chunk(SourcePager.CautiousKeys))
        {
            var reads = keys.Select(key => new ReadSourceRange(new(key, default), read.Revision, Limit: 1));
            pages.AddRange(await Task.WhenAll(reads.Select(it => ReadRangeAsync(it, isSerializable: read.Revision > 0))));
        }

        return new SourcePage([.. pages.SelectMany(page => page.Keys)], More: false) { IsCompacted = pages.Exists(it => it.IsCompacted) };
    }

    private async Task<SourcePage> ReadRangeAsync(ReadSourceRange read, bool isSerializable = false)
    {
        var request = new RangeRequest
        {
            Key = ByteString.CopyFrom(read.Range.From.Span),
            RangeEnd = ByteString.CopyFrom(read.Range.RangeEnd.Span),
            Revision = read.Revision,
            Limit = read.HasCountOnly ? 0 : read.Limit,
            CountOnly = read.HasCountOnly,
            Serializable = isSerializable,
        };
        try
        {
            var response = await RangeAsync(request);
            return new SourcePage([.. response.Kvs.Select(WatchReader.ToEntry)], response.More) { Count = response.Count };
        }
        catch (RpcException failure) when (failure.Status.Detail == EtcdStatus.Compacted.Detail)
        {
            return new SourcePage([], More: false) { IsCompacted = true };
        }
        catch (RpcException failure) when (IsTooLarge(failure.Status))
        {
            return new SourcePage([], More: false) { IsTooLarge = true };
        }

        // The texts of .NET's limit for receiving and of Go's for sending.
        static bool IsTooLarge(Status status) => status.StatusCode == StatusCode.ResourceExhausted
            && (status.Detail.Contains("maximum configured message size", StringComparison.Ordinal)
                || status.Detail.Contains("larger than max", StringComparison.Ordinal));
    }

    private async Task<long> CountAsync(long revision)
    {
        var all = SourceConnection.ZeroKey;
        return (await RangeAsync(new RangeRequest { Key = all, RangeEnd = all, Revision = revision, CountOnly = true })).Count;
    }

    private async Task<RangeResponse> RangeAsync(RangeRequest request)
    {
        var response = await source.CallAsync(call => source.Kv.RangeAsync(request, call), SourceConnection.LongTimeout);
        source.Check(response.Header, target);
        return response;
    }

    // Pages overlap by one lease, because the id after the last may not exist as a number.
    private async Task<IReadOnlyList<LeaseGrant>> ReadGrantsAsync()
    {
        var leases = new List<LeaseGrant>();
        for (var isComplete = false; !isComplete;)
        {
            var from = leases is [.., var last] ? last.Id : long.MinValue;
            var page = (await source.ExchangeAsync<ReplicaResult>(new ReadLeaseGrants(from), target)).Leases;
            leases.AddRange(leases.Count == 0 ? page : page.Where(lease => lease.Id != from));
            isComplete = page.Count < ReadLeaseGrants.CountMax;
        }

        return leases;
    }

    private async Task<IReadOnlyList<LeaseGrant>> ReadLeasesAsync(IReadOnlySet<long> known)
    {
        var client = new Protos.Etcd.Lease.LeaseClient(source.Channel);
        var listed = await source.CallAsync(call => client.LeaseLeasesAsync(new(), call), SourceConnection.LongTimeout);
        source.Check(listed.Header, target);
        var ids = listed.Leases.ToLookup(lease => known.Contains(lease.ID), lease => lease.ID);
        var leases = ids[true].Select(id => new LeaseGrant(id, Seconds: 0)).ToList();
        foreach (var chunk in ids[false].Chunk(ConcurrentLeaseReads))
        {
            var reads = chunk.Select(id => source.CallAsync(call => client.LeaseTimeToLiveAsync(new() { ID = id }, call)));

            // A lease that has ended since the listing has no granted time.
            leases.AddRange((await Task.WhenAll(reads)).Where(it => it.GrantedTTL > 0).Select(it => new LeaseGrant(it.ID, it.GrantedTTL)));
        }

        return leases;
    }

    private async Task<IReadOnlyList<PrefixQuota>> ReadQuotasAsync() => source.Kind == SourceKind.Paxos
        ? [.. (await source.ExchangeAsync<QuotasResult>(new QuotasOperation(), target)).Quotas.Select(use => use.Quota)]
        : [];

    private async Task ReadMembersAsync(ReadSourceMembers read)
    {
        var listed = await source.CallAsync(call => new Cluster.ClusterClient(source.Channel).MemberListAsync(new(), call));
        source.Check(listed.Header, target);
        read.Members = [.. listed.Members.Take(ReplicaSettings.UrlsMax).Select(member => new SourceMember(member.ID, FindUrls(member)))];
        read.Result = string.Join(',', read.Members.SelectMany(member => member.Urls));

        string[] FindUrls(Member member) => [.. member.ClientURLs.Where(IsUsable).Take(MemberUrlsMax).Select(url => url.TrimEnd('/'))];

        // A remote member's local address would be this machine's.
        bool IsUsable(string url) => ReplicaSettings.IsUrl(url) && (!IsLocal(url) || IsLocal(source.Url));

        static bool IsLocal(string url) => new Uri(url) is { IsLoopback: true } or { Host: "0.0.0.0" or "[::]" };
    }

    private async Task<string> CheckWayBackAsync(CheckWayBack check)
    {
        var request = new Protos.CheckSuccessorRequest { ClientUrls = { EtcdMembers.Split(check.OwnUrls) }, ClusterId = target.OwnId };
        var response = await source.CallAsync(call => new Protos.Replica.ReplicaClient(source.Channel).CheckSuccessorAsync(request, call));
        check.LacksSetting = response.LacksReplicaOf;
        check.RestoresItself = response.RestoresItself;
        return SourceException.ToDetail(response.Failure);
    }

    private Task<AlarmResponse> SetAlarmAsync(SetSourceAlarm alarm)
    {
        var request = new AlarmRequest
        {
            Action = alarm.IsRaised ? AlarmRequest.Types.AlarmAction.Activate : AlarmRequest.Types.AlarmAction.Deactivate,
            MemberID = alarm.MemberId,
            Alarm = AlarmType.Corrupt,
        };
        return source.CallAsync(call => new Maintenance.MaintenanceClient(source.Channel).AlarmAsync(request, call));
    }
}
