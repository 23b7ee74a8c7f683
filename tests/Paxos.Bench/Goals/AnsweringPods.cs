using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Paxos.ControlPlane.Hosts;
using Paxos.Node.Protos;
using Paxos.Operator.Api;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Bench.Goals;

/// <summary>
/// Pods that only say that they run, each at a loopback address of its own, where one server answers for all of them what a node of a
/// formed cluster says of itself.
/// </summary>
internal sealed class AnsweringPods : IPodRunner, IAsyncDisposable
{
    private const int AddressesInBlock = 250;
    private const string ClusterId = "00c0ffee00c0ffee";
    private const string Leader = $"{NodeNames.Proposer}1";

    private readonly WebApplication application;
    private readonly Dictionary<string, IPAddress> addresses = [];
    private readonly ConcurrentDictionary<IPAddress, string> answers = new();

    private AnsweringPods(WebApplication application) => this.application = application;

    /// <inheritdoc/>
    public event Action? Changed
    {
        add { }
        remove { }
    }

    /// <summary>Starts the server.</summary>
    /// <param name="podsMax">How many names of pods there can be.</param>
    public static async Task<AnsweringPods> StartAsync(int podsMax)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddGrpc();
        builder.WebHost.ConfigureKestrel(options =>
        {
            for (var number = 0; number < podsMax; number++)
            {
                options.Listen(Address(number), NodeImage.WebPort);
                options.Listen(Address(number), NodeImage.PeerPort, listen => listen.Protocols = HttpProtocols.Http2);
            }
        });
        var pods = new AnsweringPods(builder.Build());
        pods.application.MapGrpcService<SettledAcceptors>();
        pods.application.MapGet(
            "/status.json", context => context.Response.WriteAsync(pods.answers[context.Connection.LocalIpAddress!.MapToIPv4()]));
        await pods.application.StartAsync();
        return pods;
    }

    /// <inheritdoc/>
    public PodState Run(JsonObject pod)
    {
        var name = (string)pod["metadata"]!["name"]!;
        if (!addresses.TryGetValue(name, out var address))
        {
            address = Address(addresses.Count);
            addresses[name] = address;
            answers[address] = JsonSerializer.Serialize(Report(pod["metadata"]!["labels"]!, name), JsonSerializerOptions.Web);
        }

        return PodState.Ready with { Address = address.ToString() };
    }

    /// <inheritdoc/>
    public bool Stop(JsonObject pod) => true;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => application.DisposeAsync();

    private static IPAddress Address(int number) =>
        new([127, 77, (byte)(number / AddressesInBlock), (byte)((number % AddressesInBlock) + 1)]);

    private static NodeReport Report(JsonNode labels, string pod)
    {
        var role = (string)labels[ClusterLabels.Role]!;
        var name = (string?)labels[ClusterLabels.Node] ?? role + pod.Split('-')[^1];
        return new NodeReport
        {
            Name = name,
            Version = (string)labels[ClusterLabels.Version]!,
            ClusterId = ClusterId,
            Epoch = 1,
            Leader = Leader,
            ChosenSlot = 7,
            Condition = "Ready",
            Ready = true,
            Proposer = role == NodeNames.Proposer ? new(name == Leader ? "Leading" : "Standby", "1.1.5") : null,
            Acceptor = role == NodeNames.Acceptor ? new("d" + name, "Active", 0) : null,
            Learner = role == NodeNames.Learner ? new("d" + name, 7, 0) : null,
        };
    }

    private sealed class SettledAcceptors : Acceptors.AcceptorsBase
    {
        private static readonly string[] Names = [.. Enumerable.Range(1, 3).Select(number => $"{NodeNames.Acceptor}{number}")];

        public override Task<AcceptorsState> GetAcceptors(GetAcceptorsRequest request, ServerCallContext context) =>
            Task.FromResult(new AcceptorsState
            {
                Leader = Leader,
                ClusterId = ClusterId,
                Epoch = 1,
                Names = { Names },
                Phase = AcceptorsPhase.Complete,
                Disks = { Names.Select(name => new AcceptorDiskState { Name = name, DiskId = $"d{name}", Answers = true, Needed = true }) },
            });
    }
}
