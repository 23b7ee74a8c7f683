namespace Paxos.ControlPlane.Client;

internal static class Kubeconfig
{
    /// <summary>Writes one with the context <c>loopback</c>.</summary>
    /// <param name="path">The file.</param>
    /// <param name="server">The address of the server.</param>
    /// <param name="token">That of the user <c>test</c>.</param>
    /// <param name="authorityData">The server's certificate; null for plain HTTP.</param>
    public static Task WriteAsync(string path, Uri server, string token, string? authorityData) => File.WriteAllTextAsync(path, $$"""
        apiVersion: v1
        kind: Config
        clusters:
        - name: loopback
          cluster:
            server: {{server.GetLeftPart(UriPartial.Authority)}}
            {{(authorityData is null ? "" : $"certificate-authority-data: {authorityData}")}}
        users: [{name: test, user: {token: "{{token}}"} }]
        contexts: [{name: loopback, context: {cluster: loopback, user: test, namespace: default} }]
        current-context: loopback
        """);
}
