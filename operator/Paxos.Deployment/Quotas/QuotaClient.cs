using System.Text.Unicode;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos;

namespace Paxos.Deployment.Quotas;

/// <summary>Reads and changes the quotas of prefixes. Every method throws <see cref="RpcException"/>.</summary>
/// <param name="invoker">A connection to a client port, as root if authentication is enabled.</param>
public sealed class QuotaClient(CallInvoker invoker)
{
    /// <summary>The timeout of one call. Setting a new quota counts the keys of its prefix, and waits for disk syncs.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly Usage.UsageClient usage = new(invoker);

    /// <summary>Lists the quotas, except those with non-UTF-8 prefixes, which a spec cannot express.</summary>
    public async Task<IReadOnlyList<PresentQuota>> ReadAsync(CancellationToken cancellationToken) =>
    [
        .. (await usage.ListQuotasAsync(new(), Options(cancellationToken))).Quotas
            .Where(quota => Utf8.IsValid(quota.Prefix.Span))
            .Select(quota => new PresentQuota(quota.Prefix.ToStringUtf8(), quota.LimitBytes, quota.Managed)),
    ];

    /// <returns>The cluster's warnings, for example that the prefix already exceeds its quota.</returns>
    public async Task<IReadOnlyList<string>> ApplyAsync(QuotaChange change, CancellationToken cancellationToken)
    {
        var quota = new Quota { Prefix = ByteString.CopyFromUtf8(change.Prefix), LimitBytes = change.LimitBytes, Managed = true };
        return (await usage.SetQuotaAsync(new() { Quota = quota, Force = true }, Options(cancellationToken))).Warnings;
    }

    private static CallOptions Options(CancellationToken cancellationToken) =>
        new(deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken);
}
