using System.Text.Unicode;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Operator.Api.Quotas;

/// <summary>Reads and changes the quotas of prefixes. Every method throws <see cref="RpcException"/>.</summary>
/// <param name="invoker">A connection to a client port, as root if there are users.</param>
public sealed class QuotaClient(CallInvoker invoker)
{
    /// <summary>A new quota counts the keys of its prefix, and waits for disks.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly Usage.UsageClient usage = new(invoker);

    /// <summary>Leaves out prefixes that are not UTF-8, which no resource can name.</summary>
    public async Task<IReadOnlyList<PresentQuota>> ReadAsync(CancellationToken cancellationToken) =>
    [
        .. (await usage.ListQuotasAsync(new(), Options(cancellationToken))).Quotas
            .Where(quota => Utf8.IsValid(quota.Prefix.Span))
            .Select(quota => new PresentQuota(quota.Prefix.ToStringUtf8(), quota.LimitBytes, quota.Managed)),
    ];

    /// <returns>The cluster's warnings, such as that more is stored already.</returns>
    public async Task<IReadOnlyList<string>> ApplyAsync(QuotaChange change, CancellationToken cancellationToken)
    {
        var quota = new Quota { Prefix = ByteString.CopyFromUtf8(change.Prefix), LimitBytes = change.LimitBytes, Managed = true };
        return (await usage.SetQuotaAsync(new() { Quota = quota, Force = true }, Options(cancellationToken))).Warnings;
    }

    private static CallOptions Options(CancellationToken cancellationToken) =>
        new(deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken);
}
