using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Hosting;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>What <c>paxos-operator check</c> finds.</summary>
[Trait("Area", "kubernetes")]
public sealed partial class InstallationCheckTests : IAsyncLifetime
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private readonly ManualTime time = new();
    private readonly StringBuilder said = new();
    private WidgetNamespace space = null!;

    public async Task InitializeAsync() => space = await WidgetNamespace.CreateAsync();

    public Task DisposeAsync() => space.DisposeAsync().AsTask();

    [Fact]
    public async Task An_operator_that_is_ready_and_a_kind_that_is_served_are_well()
    {
        await using var instance = await OperatorAsync();
        await time.RunUntilAsync(instance.Services.GetRequiredService<IReflector>().Listed, Step);

        using var web = new HttpClient();
        Assert.True(await CheckAsync(instance, web));
        Assert.Equal(
            $"The operator is ready: {AddressOf(instance)}readyz returned ok.\nNumber of PaxosClusters in the namespace "
                + $"{space.Name}: 0.\n",
            said.ToString());
    }

    [Fact]
    public async Task A_kind_that_nobody_defined_is_reported_with_what_to_do()
    {
        space.Faults.Answer(request => request.Resource == "paxosclusters.paxos.dev", code: 404, times: int.MaxValue);
        await using var instance = await OperatorAsync();

        using var web = new HttpClient();
        Assert.False(await CheckAsync(instance, web));
        Assert.Contains("404 NotFound", said.ToString(), StringComparison.Ordinal);
        Assert.EndsWith("The CRD is missing; install the chart with crds.enabled=true.\n", said.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_waits_for_an_operator_that_does_not_respond_or_is_not_ready_and_reports_each_finding_once()
    {
        await using var instance = await OperatorAsync();

        using var web = new HttpClient(new ScriptedOperator());
        Assert.True(await CheckAsync(instance, web));
        var told = said.ToString().Split('\n').Where(line => line.StartsWith("The operator", StringComparison.Ordinal));
        Assert.Equal(
            ["does not respond", "is not ready", "is ready"], told.Select(line => Words().Match(line).Value));
        Assert.Contains("/readyz returned 503: pods was not listed yet.", said.ToString(), StringComparison.Ordinal);
    }

    private static Uri AddressOf(TestOperator instance) => instance.Services.GetRequiredService<HealthServer>().Address!;

    [GeneratedRegex("(?<=^The operator )(does not respond|is not ready|is ready)")]
    private static partial Regex Words();

    // Any operator is ready in the same way; this one keeps another kind.
    private Task<TestOperator> OperatorAsync() =>
        TestOperator.StartAsync(space, TestOperator.Settings with { HealthPort = 0, RequestTimeout = TimeSpan.FromDays(1) }, time);

    private async Task<bool> CheckAsync(TestOperator instance, HttpClient web)
    {
        var settings = instance.Services.GetRequiredService<OperatorSettings>();
        var check = new InstallationCheck(instance.Services.GetRequiredService<KubernetesClient>(), web, settings, time)
            .RunAsync(AddressOf(instance), new StringWriter(said) { NewLine = "\n" }, CancellationToken.None);
        await time.RunUntilAsync(check, Step);
        return await check;
    }

    // Its connection is refused twice, then it lists, then it is ready.
    private sealed class ScriptedOperator : HttpMessageHandler
    {
        private int asked;

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            asked++;
            return asked switch
            {
                <= 2 => throw new HttpRequestException("Connection refused"),
                3 => Task.FromResult(new HttpResponseMessage(HttpStatusCode.ServiceUnavailable)
                {
                    Content = new StringContent("pods was not listed yet\n"),
                }),
                _ => Task.FromResult(new HttpResponseMessage { Content = new StringContent("ok\n") }),
            };
        }
    }
}
