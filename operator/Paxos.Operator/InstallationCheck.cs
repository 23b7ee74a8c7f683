using Paxos.Kubernetes;
using Paxos.Operator.Clusters;
using Paxos.Operator.Runtime;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator;

/// <summary>
/// Checks an installation: the operator must report over the network that it is ready, and its account must be able to list PaxosClusters.
/// The chart's test runs this check.
/// </summary>
/// <param name="web">The connection to the operator. Its timeout limits each request.</param>
/// <param name="settings">Provides the namespaces in which PaxosClusters are listed.</param>
internal sealed class InstallationCheck(KubernetesClient client, HttpClient web, OperatorSettings settings, TimeProvider time)
{
    /// <summary>A new operator needs time for its first lists, and for its Service to appear in DNS.</summary>
    public const int AttemptsMax = 30;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>Repeats the check until it succeeds, at most <see cref="AttemptsMax"/> times.</summary>
    /// <param name="address">The address of the operator.</param>
    /// <param name="output">Receives the findings when they change.</param>
    /// <returns>Whether it succeeded.</returns>
    public async Task<bool> RunAsync(Uri address, TextWriter output, CancellationToken cancellationToken)
    {
        var lastFindings = "";
        for (var attempt = 1; ; attempt++)
        {
            var (isReady, readiness) = await CheckReadyAsync(address, cancellationToken);
            var (canList, listing) = await CheckResourceAsync(cancellationToken);
            var findings = $"{readiness}\n{listing}";
            if (findings != lastFindings)
            {
                await output.WriteLineAsync(findings);
                lastFindings = findings;
            }

            if ((isReady && canList) || attempt == AttemptsMax)
            {
                return isReady && canList;
            }

            await Task.Delay(RetryDelay, time, cancellationToken);
        }
    }

    private async Task<(bool IsOk, string Finding)> CheckReadyAsync(Uri address, CancellationToken cancellationToken)
    {
        var path = new Uri(address, "/readyz");
        try
        {
            using var response = await web.GetAsync(path, cancellationToken);
            var text = (await response.Content.ReadAsStringAsync(cancellationToken)).TrimEnd();
            return (response.IsSuccessStatusCode, response.IsSuccessStatusCode
                ? $"The operator is ready: {path} returned {text}."
                : $"The operator is not ready: {path} returned {(int)response.StatusCode}: {text}.");
        }
        catch (Exception failure) when (failure is HttpRequestException
            || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return (false, $"The operator does not respond at {path}: {failure.Message}");
        }
    }

    private async Task<(bool IsOk, string Finding)> CheckResourceAsync(CancellationToken cancellationToken)
    {
        var namespaces = settings.WatchedNamespaces;
        var scope = namespaces.Count switch
        {
            0 => "in all namespaces",
            1 => $"in the namespace {namespaces[0]}",
            _ => $"in the namespaces {string.Join(", ", namespaces)}",
        };
        try
        {
            var count = 0;
            foreach (var @namespace in namespaces.Cast<string?>().DefaultIfEmpty())
            {
                count += (await client.ListAsync<ClusterResource>(@namespace, null, transform: null, cancellationToken)).Items.Count;
            }

            return (true, $"Number of PaxosClusters {scope}: {count}.");
        }
        catch (ApiServerException failure)
        {
            var advice = failure.IsNotFound ? " The CRD is missing; install the chart with crds.enabled=true." : "";
            return (false, $"Cannot list PaxosClusters {scope}: {failure.Message}{advice}");
        }
    }
}
