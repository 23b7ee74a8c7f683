using System.Text;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Validates <c>spec.quotas</c>.</summary>
internal static class QuotaRules
{
    private const string Path = "spec.quotas";
    private const int PrefixBytesMax = 256;
    private const long SizeMin = 1 << 10;
    private const long SizeMax = 1L << 50;

    public static void Check(PaxosCluster cluster, FindingList findings)
    {
        var quotas = cluster.Spec.Quotas;
        foreach (var (index, quota) in quotas.Index())
        {
            if (FindFault(quota, quotas.Take(index)) is { } fault)
            {
                findings.AddError("quota-list", Path, $"An entry of {Path} must have {fault}");
            }
            else if (quotas.FirstOrDefault(other => other.Prefix != quota.Prefix && IsNestedIn(quota, other)) is { } outer
                && outer.Size?.Value < quota.Size?.Value)
            {
                findings.AddWarning("quota-overlap", Path,
                    $"In {Path}, '{quota.Prefix}' can never reach its quota of {quota.Size}: its keys also count towards '{outer.Prefix}', "
                        + $"which is limited to {outer.Size}.");
            }
        }
    }

    private static bool IsNestedIn(QuotaSpec inner, QuotaSpec outer) => inner.Prefix.StartsWith(outer.Prefix, StringComparison.Ordinal);

    // The minimum catches 256m, a typo for 256Mi that means a quarter of a byte.
    private static string? FindFault(QuotaSpec quota, IEnumerable<QuotaSpec> earlier)
    {
        if (earlier.Any(other => other.Prefix == quota.Prefix))
        {
            return $"a unique prefix. '{quota.Prefix}' is listed twice.";
        }

        if (Encoding.UTF8.GetByteCount(quota.Prefix) is > PrefixBytesMax and var bytes)
        {
            return $"a prefix of at most {PrefixBytesMax} bytes. '{quota.Prefix}' has {bytes}.";
        }

        if (quota.Size?.Value is < SizeMin or > SizeMax)
        {
            return $"a size from 1Ki to 1024Ti, such as 256Mi. '{quota.Prefix}' has {quota.Size}.";
        }

        return null;
    }
}
