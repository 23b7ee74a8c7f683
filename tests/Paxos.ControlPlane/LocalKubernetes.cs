using System.Security.Cryptography;
using Paxos.ControlPlane.Client;
using Paxos.ControlPlane.Starting;

namespace Paxos.ControlPlane;

/// <summary>kube-apiserver, kube-controller-manager and kube-scheduler on loopback, with a <c>paxos-node etcd</c> as their store.</summary>
internal sealed class LocalKubernetes : IAsyncDisposable
{
    /// <summary>The label of hosts that names the only namespace whose pods they run.</summary>
    public const string HostLabel = "test.paxos.dev/namespace";

    /// <summary>The default class of storage.</summary>
    public const string StorageClass = "standard";

    // Those that an operator meets. All others would only take time.
    private const string Controllers = "statefulset,deployment,replicaset,garbagecollector,namespace,serviceaccount,resourcequota,"
        + "disruption,endpointslice,persistentvolume-binder,pvc-protection,pv-protection,nodelifecycle,clusterrole-aggregation";

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    private readonly Servers servers = new();
    private readonly HttpClient http;

    private LocalKubernetes()
    {
        Credentials = new Credentials(servers.Folder);
        http = Connect(Credentials.Token);
        Api = new ApiClient(http, @namespace: null);
    }

    public Uri Address { get; } = new($"https://127.0.0.1:{FreePorts.Take()}");

    public Credentials Credentials { get; }

    /// <summary>The administrator's client, for all namespaces.</summary>
    public ApiClient Api { get; }

    /// <summary>The last lines of the logs of its programs.</summary>
    public string Logs => servers.Tails;

    /// <summary>Starts one, and waits until its controllers work. It has no hosts yet.</summary>
    /// <param name="definitions">
    /// Custom resource definitions as YAML or JSON. Of kinds that come later the garbage collector learns only after half a minute.
    /// </param>
    public static Task<LocalKubernetes> StartAsync(IReadOnlyList<string> definitions) => StartAsync(async made =>
    {
        await made.StartServerAsync(await made.StartStoreAsync());
        foreach (var definition in definitions)
        {
            await made.DefineAsync(definition);
        }

        await made.StartControllersAsync();
    });

    /// <summary>Starts only the API server and its store.</summary>
    public static Task<LocalKubernetes> StartWithoutControllersAsync() =>
        StartAsync(async made => await made.StartServerAsync(await made.StartStoreAsync()));

    /// <summary>The same with a feature gate that later versions switch on.</summary>
    public static Task<LocalKubernetes> StartWithFeatureAsync(string gate) =>
        StartAsync(async made => await made.StartServerAsync(await made.StartStoreAsync(), $"{gate}=true"));

    /// <summary>Starts only the API server, on a store that runs already.</summary>
    /// <param name="clients">The store's URLs, separated by commas.</param>
    public static Task<LocalKubernetes> StartOnAsync(string clients) => StartAsync(made => made.StartServerAsync(clients));

    /// <summary>Creates a custom resource definition, and waits until its kind is served.</summary>
    public async Task DefineAsync(string definition)
    {
        var made = await Api.SendAsync(HttpMethod.Post, Kind.Definition.PathOf(null), definition, "application/yaml");
        var spec = made["spec"]!;
        var kind = new Kind($"{spec["group"]}/{spec["versions"]![0]!["name"]}", (string)spec["names"]!["plural"]!);

        // The server refuses lists of a new kind until it has filled its cache of it.
        await UntilAsync($"{made.Name} is served", () => AnswersAsync(http, kind.PathOf(null)));
    }

    /// <summary>Creates a namespace for one test. Its pods run only on the hosts of its own kubelet, and must be restricted.</summary>
    /// <returns>The administrator's client for it.</returns>
    public async Task<ApiClient> CreateNamespaceAsync()
    {
        var name = $"test-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";
        await Api.CreateAsync(Kind.Namespace, $$"""
            metadata:
              name: {{name}}
              labels: {pod-security.kubernetes.io/enforce: restricted}
              annotations: {scheduler.alpha.kubernetes.io/node-selector: "{{HostLabel}}={{name}}"}
            """);
        return Api.In(name);
    }

    /// <summary>Issues a token of a service account.</summary>
    public Task<string> TokenAsync(string @namespace, string account) => Api.In(@namespace).TokenAsync(account);

    /// <summary>Creates a client for the user of a token.</summary>
    public HttpClient Connect(string token) => ApiClient.Connect(Address, Credentials.Certificate, token);

    /// <summary>Writes the administrator's kubeconfig.</summary>
    public Task WriteKubeconfigAsync(string path) => Kubeconfig.WriteAsync(path, Address, Credentials.Token, Credentials.AuthorityData);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        http.Dispose();
        await servers.DisposeAsync();
        Credentials.Dispose();
    }

    private static async Task<LocalKubernetes> StartAsync(Func<LocalKubernetes, Task> start)
    {
        var kubernetes = new LocalKubernetes();
        try
        {
            await start(kubernetes);
            return kubernetes;
        }
        catch
        {
            await kubernetes.DisposeAsync();
            throw;
        }
    }

    /// <returns>Its URL for clients.</returns>
    private async Task<string> StartStoreAsync()
    {
        var (clients, peers) = ($"http://127.0.0.1:{FreePorts.Take()}", $"http://127.0.0.1:{FreePorts.Take()}");
        servers.Start(
            "store", NodeUnderTest.Path, "etcd", "--data-dir=store", $"--listen-client-urls={clients}",
            $"--advertise-client-urls={clients}", $"--listen-peer-urls={peers}",
            $"--initial-advertise-peer-urls={peers}", $"--initial-cluster=default={peers}");

        // The API server gives up after 20 s without its store, which a busy machine may need to start it.
        using var direct = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        await UntilAsync("the store is healthy", () => AnswersAsync(direct, $"{clients}/health"));
        return clients;
    }

    private async Task StartServerAsync(string clients, string gates = "")
    {
        var server = ProgramFinder.Find("kube-apiserver");
        servers.Start(
            "kube-apiserver", server, $"--etcd-servers={clients}", "--bind-address=127.0.0.1", $"--secure-port={Address.Port}",
            "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--service-cluster-ip-range=10.96.0.0/16",
            $"--tls-cert-file={Credentials.CertificateFile}", $"--tls-private-key-file={Credentials.KeyFile}",
            $"--tls-sni-cert-key={Credentials.NamedCertificateFile},{Credentials.KeyFile}",
            $"--client-ca-file={Credentials.CertificateFile}",
            $"--token-auth-file={Credentials.TokensFile}", "--authorization-mode=RBAC", "--service-account-issuer=control-plane",
            $"--service-account-key-file={Credentials.KeyFile}", $"--service-account-signing-key-file={Credentials.KeyFile}",
            "--enable-admission-plugins=PodNodeSelector,OwnerReferencesPermissionEnforcement", $"--feature-gates={gates}");
        await UntilAsync("the API server is ready", () => AnswersAsync(http, "/readyz"));
    }

    private static async Task<bool> AnswersAsync(HttpClient client, string path)
    {
        try
        {
            using var limit = new CancellationTokenSource(TimeLimits.Kubernetes);
            using var response = await client.GetAsync(new Uri(path, UriKind.RelativeOrAbsolute), limit.Token);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private async Task StartControllersAsync()
    {
        await WriteKubeconfigAsync(Path.Combine(servers.Folder, "kubeconfig"));

        // Tests that run beside each other make more requests than the default limits allow.
        string[] both =
            ["--kubeconfig=kubeconfig", "--secure-port=0", "--leader-elect=false", "--kube-api-qps=500", "--kube-api-burst=500"];
        servers.Start("kube-scheduler", ProgramFinder.Find("kube-scheduler"), both);
        servers.Start("kube-controller-manager", ProgramFinder.Find("kube-controller-manager"), [.. both, $"--controllers={Controllers}"]);
        await Api.CreateAsync(Kind.StorageClass, $$"""
            metadata: {name: {{StorageClass}}, annotations: {storageclass.kubernetes.io/is-default-class: "true"} }
            provisioner: test.paxos.dev/folders
            volumeBindingMode: WaitForFirstConsumer
            """);
        await UntilAsync("the controllers work", async () => await Api.In("default").FindAsync(Kind.ServiceAccount, "default") is not null);
    }

    private Task UntilAsync(string what, Func<Task<bool>> holds) => Wait.UntilAsync(
        what,
        () =>
        {
            servers.ThrowIfEnded();
            return holds();
        },
        TimeLimits.Kubernetes,
        LookInterval,
        () => Task.FromResult(Logs));
}
