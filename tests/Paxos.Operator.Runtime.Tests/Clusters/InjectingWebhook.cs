using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>What a service mesh and a platform that sets its own requests do to the workloads and pods of a namespace.</summary>
internal static class InjectingWebhook
{
    private const string Sidecar = """
        {"name": "sidecar", "image": "mesh/proxy:1",
         "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}
        """;

    private const string Trial = """
        metadata: {name: trial}
        spec:
          selector: {matchLabels: {app: trial}}
          template: {metadata: {labels: {app: trial}}, spec: {containers: [{name: trial, image: trial}]}}
        """;

    private static readonly Kind Configurations = new("admissionregistration.k8s.io/v1", "mutatingwebhookconfigurations", false);

    /// <summary>Starts its server, and waits until the API server calls it.</summary>
    public static async Task<IAsyncDisposable> StartAsync(ApiClient api)
    {
        var credentials = (await SharedKubernetes.GetAsync()).Credentials;
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(options => options.Listen(IPAddress.Loopback, 0, port => port.UseHttps(credentials.Certificate)));
        var server = builder.Build();
        server.Run(ReviewAsync);
        await server.StartAsync();
        await api.CreateAsync(Configurations, $$"""
            metadata: {name: {{api.Namespace}} }
            webhooks:
            - name: inject.test.dev
              admissionReviewVersions: [v1]
              sideEffects: None
              timeoutSeconds: 30
              clientConfig: {url: "{{server.Urls.First()}}", caBundle: "{{credentials.AuthorityData}}"}
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{api.Namespace}} } }
              rules:
              - {apiGroups: [apps], apiVersions: [v1], resources: [statefulsets], operations: [CREATE, UPDATE]}
              - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
            """);

        var (path, made) = ($"{Kind.StatefulSet.PathOf(api.Namespace)}?dryRun=All", "");
        using var limit = new CancellationTokenSource(TimeLimits.Kubernetes);
        while (!made.Contains("sidecar", StringComparison.Ordinal))
        {
            limit.Token.ThrowIfCancellationRequested();
            made = (await api.SendAsync(HttpMethod.Post, path, Trial, "application/yaml")).ToJsonString();
        }

        return server;
    }

    private static async Task ReviewAsync(HttpContext context)
    {
        var review = (await JsonNode.ParseAsync(context.Request.Body))!.AsObject();
        var spec = review["request"]!["object"]!["spec"]!;
        var containers = (spec["template"]?["spec"] ?? spec)["containers"]!.AsArray();
        containers[0]!["resources"] = JsonNode.Parse("""{"requests": {"cpu": "777m"}}""");
        if (containers.All(one => (string?)one!["name"] != "sidecar"))
        {
            containers.Add(JsonNode.Parse(Sidecar));
        }

        var patch = $$"""[{"op": "replace", "path": "/spec", "value": {{spec.ToJsonString()}} }]""";
        review["response"] = new JsonObject
        {
            ["uid"] = (string?)review["request"]!["uid"],
            ["allowed"] = true,
            ["patchType"] = "JSONPatch",
            ["patch"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(patch)),
        };
        review.Remove("request");
        await context.Response.WriteAsJsonAsync(review);
    }
}
