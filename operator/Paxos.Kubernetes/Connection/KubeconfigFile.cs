using k8s.Exceptions;
using k8s.KubeConfigModels;
using Paxos.Api.Text;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Paxos.Kubernetes.Connection;

/// <summary>
/// Reads one kubeconfig, field by field. The KubernetesClient package's YAML reader uses reflection, which a program compiled ahead of time
/// does not support, and first registers every kind of object, which takes half a second and memory for as long as the process runs.
/// </summary>
internal static class KubeconfigFile
{
    /// <summary>Reads a file. Relative paths in it start at its folder.</summary>
    /// <exception cref="KubeConfigException">It is not a kubeconfig.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static K8SConfiguration Read(FileInfo file)
    {
        if (!TextFile.TryRead(File.ReadAllBytes(file.FullName), out var text, out var fault))
        {
            throw new KubeConfigException($"{file} is not a valid kubeconfig: {fault}");
        }

        var documents = new YamlStream();
        try
        {
            documents.Load(new MergingParser(new Parser(new StringReader(text))));
        }
        catch (YamlException failure)
        {
            throw new KubeConfigException($"{file} is not a valid kubeconfig: {failure.Message}", failure);
        }

        // Like kubectl, it reads the first document only.
        return documents.Documents.Select(document => document.RootNode).FirstOrDefault(root => !FieldReader.IsNull(root)) is { } root
            ? new FieldReader(file).Configuration(root)
            : throw new KubeConfigException($"{file} is empty.");
    }

    // A field without a value is null, as if it were missing.
    private sealed class FieldReader(FileInfo file)
    {
        public K8SConfiguration Configuration(YamlNode root) => new()
        {
            CurrentContext = Text(root, "current-context"),
            Contexts = List(root, "contexts", (name, one) => new Context { Name = name, ContextDetails = Details(Find(one, "context")) }),
            Clusters = List(root, "clusters", (name, one) => new Cluster { Name = name, ClusterEndpoint = Endpoint(Find(one, "cluster")) }),
            Users = List(root, "users", (name, one) => new User { Name = name, UserCredentials = Credentials(Find(one, "user")) }),
        };

        private ContextDetails? Details(YamlNode? context) => context is null ? null : new ContextDetails
        {
            Cluster = Text(context, "cluster"),
            User = Text(context, "user"),
            Namespace = Text(context, "namespace"),
        };

        private KubeconfigCluster? Endpoint(YamlNode? cluster) => cluster is null ? null : new KubeconfigCluster
        {
            Server = Text(cluster, "server"),
            CertificateAuthority = ResolvePath(Text(cluster, "certificate-authority")),
            CertificateAuthorityData = Text(cluster, "certificate-authority-data"),
            TlsServerName = Text(cluster, "tls-server-name"),
            SkipTlsVerify = Boolean(cluster, "insecure-skip-tls-verify"),
            ProxyUrl = Text(cluster, "proxy-url"),
        };

        private KubeconfigUser? Credentials(YamlNode? user) => user is null ? null : new KubeconfigUser
        {
            ClientCertificate = ResolvePath(Text(user, "client-certificate")),
            ClientCertificateData = Text(user, "client-certificate-data"),
            ClientKey = ResolvePath(Text(user, "client-key")),
            ClientKeyData = Text(user, "client-key-data"),
            Token = Text(user, "token"),
            TokenFile = ResolvePath(Text(user, "tokenFile")),
            Impersonate = Text(user, "as"),
            UserName = Text(user, "username"),
            Password = Text(user, "password"),
            AuthProvider = Provider(Find(user, "auth-provider")),
            ExternalExecution = Execution(Find(user, "exec")),
        };

        private AuthProvider? Provider(YamlNode? provider) => provider is null ? null : new AuthProvider
        {
            Name = Text(provider, "name"),
            Config = Find(provider, "config") is { } config ? StringMap(config) : null,
        };

        private KubeconfigExecution? Execution(YamlNode? exec) => exec is null ? null : new KubeconfigExecution
        {
            ApiVersion = Text(exec, "apiVersion"),
            Command = ResolveCommand(Text(exec, "command")),
            Arguments = List(exec, "args", Scalar),
            EnvironmentVariables = List(exec, "env", StringMap),
            InstallHint = Text(exec, "installHint"),
            ProvideClusterInfo = Boolean(exec, "provideClusterInfo"),
            InteractiveMode = Text(exec, "interactiveMode"),
        };

        private string? ResolvePath(string? path) => string.IsNullOrEmpty(path) ? path : Path.GetFullPath(path, file.DirectoryName!);

        // A command without a folder is found through PATH.
        private string? ResolveCommand(string? command) => command?.Contains('/') == true ? ResolvePath(command) : command;

        private Dictionary<string, string> StringMap(YamlNode node) =>
            Mapping(node).Children.ToDictionary(pair => Scalar(pair.Key), pair => Scalar(pair.Value));

        private List<TItem> List<TItem>(YamlNode parent, string name, Func<string?, YamlNode, TItem> read) =>
            List(parent, name, item => read(Text(item, "name"), item));

        private List<TItem> List<TItem>(YamlNode parent, string name, Func<YamlNode, TItem> read) => Find(parent, name) switch
        {
            null => [],
            YamlSequenceNode items => [.. items.Select(read)],
            var other => throw Invalid(other, $"{name} must be a list"),
        };

        private string? Text(YamlNode parent, string name) => Find(parent, name) is { } value ? Scalar(value) : null;

        // kubectl reads YAML 1.1, which has these words for true and false.
        private bool Boolean(YamlNode parent, string name) => Text(parent, name) switch
        {
            null or "false" or "False" or "FALSE" or "no" or "No" or "NO" or "off" or "Off" or "OFF" or "n" or "N" => false,
            "true" or "True" or "TRUE" or "yes" or "Yes" or "YES" or "on" or "On" or "ON" or "y" or "Y" => true,
            var other => throw Invalid(Find(parent, name)!, $"{name} must be true or false, and is '{other}'"),
        };

        private YamlNode? Find(YamlNode parent, string name) =>
            Mapping(parent).Children.TryGetValue(name, out var value) && !IsNull(value) ? value : null;

        public static bool IsNull(YamlNode value) => value is YamlScalarNode { Value: "" or "~" or "null", Style: ScalarStyle.Plain };

        private YamlMappingNode Mapping(YamlNode node) =>
            node as YamlMappingNode ?? throw Invalid(node, "expected a mapping");

        private string Scalar(YamlNode node) => (node as YamlScalarNode)?.Value ?? throw Invalid(node, "expected a string");

        private KubeConfigException Invalid(YamlNode node, string rule) =>
            new($"{file} is not a valid kubeconfig: {rule} (line {node.Start.Line}).");
    }
}

/// <summary>A cluster with the field that the client package lacks.</summary>
internal sealed class KubeconfigCluster : ClusterEndpoint
{
    /// <summary>The proxy to use instead of those in the environment.</summary>
    public string? ProxyUrl { get; init; }
}

/// <summary>A user with the field that the client package lacks.</summary>
internal sealed class KubeconfigUser : UserCredentials
{
    /// <summary>A file with the token, which may be replaced at any time.</summary>
    public string? TokenFile { get; init; }
}

/// <summary>A credential program with the field that the client package lacks.</summary>
internal sealed class KubeconfigExecution : ExternalExecution
{
    /// <summary>Whether the program may use the terminal: Never, IfAvailable or Always.</summary>
    public string? InteractiveMode { get; init; }
}
