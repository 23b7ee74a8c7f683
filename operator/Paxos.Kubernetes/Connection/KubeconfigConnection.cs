using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using k8s;
using k8s.Authentication;
using k8s.Exceptions;
using k8s.KubeConfigModels;
using Paxos.Api.Certificates;
using Paxos.Api.Network;

namespace Paxos.Kubernetes.Connection;

/// <summary>
/// Creates the connection of a context by kubectl's rules. Those of the KubernetesClient package differ: it supports neither token files
/// nor proxies, accepts a certificate for any name, sends credentials over http, and prefers files to data in the kubeconfig itself.
/// </summary>
public static class KubeconfigConnection
{
    /// <summary>Creates the connection. If the user has a credential program, it is run.</summary>
    /// <param name="kubeconfig">The merged files.</param>
    /// <param name="context">The context; null for the current one.</param>
    /// <exception cref="KubeConfigException">The context, its cluster or its user does not exist or cannot be used.</exception>
    public static KubernetesClientConfiguration Create(K8SConfiguration kubeconfig, string? context)
    {
        var name = context ?? kubeconfig.CurrentContext;
        var details = kubeconfig.Contexts.FirstOrDefault(one => one.Name == name)?.ContextDetails
            ?? throw new KubeConfigException($"There is no context '{name}'.");
        var cluster = kubeconfig.Clusters.FirstOrDefault(one => one.Name == details.Cluster)?.ClusterEndpoint
            ?? throw new KubeConfigException(
                $"The context '{name}' names the cluster '{details.Cluster}', which is not defined in the kubeconfig.");
        try
        {
            var connection = CreateForServer(name, details, cluster);

            // Like kubectl, it sends no credentials over http, where everybody on the network path could read them.
            if (new Uri(connection.Host).Scheme == Uri.UriSchemeHttps && !string.IsNullOrEmpty(details.User))
            {
                var user = kubeconfig.Users.FirstOrDefault(one => one.Name == details.User)
                    ?? throw new KubeConfigException(
                        $"The context '{name}' names the user '{details.User}', which is not defined in the kubeconfig.");
                SetCredentials(connection, user.Name, user.UserCredentials ?? new UserCredentials(), cluster);
            }

            return connection;
        }
        catch (Exception failure) when (failure is FormatException or CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new KubeConfigException($"The context '{name}' cannot be used: {failure.Message}", failure);
        }
    }

    /// <summary>Creates the in-cluster connection from the pod's service account.</summary>
    public static KubernetesClientConfiguration CreateInPod()
    {
        var connection = KubernetesClientConfiguration.InClusterConfig();
        return SetUpHandler(connection, connection.SslCaCerts, proxy: null);
    }

    private static KubernetesClientConfiguration CreateForServer(string name, ContextDetails details, ClusterEndpoint cluster)
    {
        var connection = KubernetesClientConfiguration.BuildConfigFromConfigObject(new K8SConfiguration
        {
            CurrentContext = name,
            Contexts = [new Context { Name = name, ContextDetails = new ContextDetails { Cluster = name, Namespace = details.Namespace } }],
            Clusters = [new Cluster { Name = name, ClusterEndpoint = cluster }],
        });
        var proxy = (cluster as KubeconfigCluster)?.ProxyUrl is { } address ? CreateProxy(address) : null;
        var authorities = connection.SkipTlsVerify ? null : connection.SslCaCerts;
        if (authorities is { Count: 0 })
        {
            throw new KubeConfigException(
                "certificate-authority or certificate-authority-data must contain a PEM certificate. None was found.");
        }

        return SetUpHandler(connection, authorities, proxy);
    }

    // The package's own validation of certificates does not check the server's name, and does not accept an intermediate as a CA.
    private static KubernetesClientConfiguration SetUpHandler(
        KubernetesClientConfiguration connection, X509Certificate2Collection? authorities, WebProxy? proxy)
    {
        connection.SslCaCerts = null;
        connection.FirstMessageHandlerSetup = handler =>
        {
            handler.ConnectCallback = SocketDialler.ConnectAsync;
            handler.Proxy = proxy ?? handler.Proxy;
            if (authorities is not null)
            {
                CertificateChain.TrustOnly(handler.SslOptions, authorities, TimeProvider.System);
            }
        };
        return connection;
    }

    private static WebProxy CreateProxy(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var proxy) && proxy.Scheme is "http" or "https" or "socks5"
            ? new WebProxy(proxy)
            : throw new KubeConfigException($"proxy-url must be an address with http, https or socks5. It is '{address}'.");

    private static void SetCredentials(KubernetesClientConfiguration connection, string name, UserCredentials user, ClusterEndpoint cluster)
    {
        if (user.Impersonate is not null)
        {
            throw new KubeConfigException($"The user '{name}' impersonates '{user.Impersonate}' (field 'as'), which is not supported. Use "
                + "a context without impersonation.");
        }

        SetCertificate(connection, name, user);
        connection.Username = user.UserName;
        connection.Password = user.Password ?? "";
        connection.AccessToken = user.Token;
        if ((user as KubeconfigUser)?.TokenFile is { Length: > 0 } file)
        {
            connection.TokenProvider = new TokenFile(file, TimeProvider.System);
        }

        if (user.AuthProvider is { } provider)
        {
            SetProvider(connection, name, provider);
        }

        if (user.ExternalExecution is { } execution)
        {
            new ExecCredentialProvider(execution, cluster).ApplyTo(connection);
        }
    }

    // Data in the kubeconfig takes precedence over the files that it names.
    private static void SetCertificate(KubernetesClientConfiguration connection, string name, UserCredentials user)
    {
        var hasData = !string.IsNullOrEmpty(user.ClientCertificateData);
        var hasKeyData = !string.IsNullOrEmpty(user.ClientKeyData);
        if (!hasData && string.IsNullOrEmpty(user.ClientCertificate))
        {
            return;
        }

        if (!hasKeyData && string.IsNullOrEmpty(user.ClientKey))
        {
            throw new KubeConfigException(
                $"The user '{name}' has a client-certificate but no client-key or client-key-data.");
        }

        connection.ClientCertificateData = hasData ? user.ClientCertificateData : null;
        connection.ClientCertificateFilePath = hasData ? null : user.ClientCertificate;
        connection.ClientCertificateKeyData = hasKeyData ? user.ClientKeyData : null;
        connection.ClientKeyFilePath = hasKeyData ? null : user.ClientKey;
    }

    private static void SetProvider(KubernetesClientConfiguration connection, string name, AuthProvider provider)
    {
        string? Setting(string key) => provider.Config?.TryGetValue(key, out var value) == true ? value : null;
        if (provider.Name != "oidc" || Setting("id-token") is not { } token)
        {
            throw new KubeConfigException(
                $"The auth-provider '{provider.Name}' of the user '{name}' is no longer supported. Use exec, such as kubelogin or "
                + "gke-gcloud-auth-plugin.");
        }

        connection.AccessToken = token;
        if (Setting("client-id") is { } client && Setting("idp-issuer-url") is { } issuer && Setting("refresh-token") is { } refresh)
        {
            connection.TokenProvider = new OidcTokenProvider(client, Setting("client-secret"), issuer, token, refresh);
        }
    }
}
