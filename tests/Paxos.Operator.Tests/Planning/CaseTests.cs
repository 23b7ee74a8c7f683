using System.Globalization;
using System.Text;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>
/// Reviewed plans: Cases/NAME has the resource (cluster.yaml), what is there (observed.txt, one fact a line) and the plan and the status
/// (plan.txt). A fact is one of: <c>settled from FILE</c>, <c>nothing</c>, <c>templates applied</c>, <c>NODE STATE</c>,
/// <c>without KIND/NAME</c>, <c>trimmed SLOT</c>, <c>snapshot NODE SLOT</c>, <c>seconds NUMBER</c>.
/// </summary>
public sealed class CaseTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "Paxos.Operator.Tests", "Planning", "Cases");

    public static TheoryData<string> Names =>
    [
        .. Directory.EnumerateDirectories(Folder).Select(folder => Path.GetFileName(folder)).Order(StringComparer.Ordinal),
    ];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Area", "slow")]
    public void The_plan_and_the_status_are_what_was_reviewed(string name)
    {
        var simulation = Build(name);

        var plan = simulation.Plan();

        Golden.Check($"Paxos.Operator.Tests/Planning/Cases/{name}/plan.txt", Text(simulation, plan));
    }

    internal static SimulatedCluster Build(string name)
    {
        var cluster = SimulatedCluster.Stored(Read(name, "cluster.yaml"));
        var simulation = new SimulatedCluster { Cluster = cluster };
        foreach (var fact in File.ReadLines(Path.Combine(Folder, name, "observed.txt")).Where(line => line.Length > 0 && line[0] != '#'))
        {
            var words = fact.Split(' ');
            switch (words)
            {
                case ["nothing"]:
                    break;
                case ["settled", "from", var file]:
                    simulation.Cluster = SimulatedCluster.Stored(Read(name, file));
                    simulation.Run();
                    Assert.True(simulation.Plan().IsSettled);
                    simulation.Now += TimeSpan.FromMinutes(5);
                    simulation.Cluster = cluster with { Status = simulation.Cluster.Status };
                    break;
                case ["templates", "applied"]:
                    simulation.Execute(simulation.Plan());
                    simulation.PlanAndReport();
                    break;
                case ["without", var what]:
                    var lost = simulation.Objects.Single(made => $"{made.Kind}/{made.Metadata.Name}" == what);
                    typeof(SimulatedCluster).GetMethod(nameof(SimulatedCluster.Remove))!.MakeGenericMethod(lost.GetType())
                        .Invoke(simulation, [lost.Metadata.Name]);
                    break;
                case ["trimmed", var slot]:
                    simulation.TrimmedTo = long.Parse(slot, CultureInfo.InvariantCulture);
                    break;
                case ["snapshot", var node, var slot]:
                    simulation.Snapshots[node] = long.Parse(slot, CultureInfo.InvariantCulture);
                    break;
                case ["seconds", var number]:
                    simulation.Now += TimeSpan.FromSeconds(int.Parse(number, CultureInfo.InvariantCulture));
                    break;
                case [var node, "Missing"]:
                    simulation.Pods.Remove(simulation.PodOf(node).Name);
                    break;
                case [var node, "Blank"]:
                    simulation.PodOf(node).IsBlank = true;
                    simulation.Set(node, PodState.Ready);
                    break;
                case [var node, var state]:
                    simulation.Set(node, Enum.Parse<PodState>(state));
                    break;
                default:
                    throw new InvalidOperationException($"{name}: '{fact}' is no fact.");
            }
        }

        return simulation;
    }

    private static PaxosCluster Read(string name, string file)
    {
        var reading = ClusterReader.Read(File.ReadAllText(Path.Combine(Folder, name, file)));
        Assert.Empty(reading.Errors);
        return reading.Cluster!;
    }

    private static string Text(SimulatedCluster simulation, Plan plan)
    {
        var text = new StringBuilder();
        foreach (var action in plan.Actions)
        {
            text.Append(CultureInfo.InvariantCulture, $"do: {action}\n");
        }

        foreach (var action in plan.Withheld)
        {
            text.Append(CultureInfo.InvariantCulture, $"withheld: {action}\n");
        }

        foreach (var wait in plan.Waits)
        {
            var left = (wait.Deadline - simulation.Now).TotalSeconds;
            text.Append(CultureInfo.InvariantCulture, $"wait: {wait.Subject} ({wait.Reason}, {left:0} s left): {wait.Message}\n");
        }

        var status = simulation.Status();
        text.Append(CultureInfo.InvariantCulture, $"phase: {status.Phase}\n");
        text.Append(CultureInfo.InvariantCulture, $"acceptors: {status.Acceptors!.Summary}, {status.Acceptors.Voting} vote, ");
        text.Append(CultureInfo.InvariantCulture, $"{status.Acceptors.FaultTolerance} may fail\n");
        text.Append(CultureInfo.InvariantCulture, $"leader: {status.Leader?.Name ?? "none"}\n");
        foreach (var condition in status.Conditions)
        {
            text.Append(CultureInfo.InvariantCulture, $"{condition.Type}={condition.Status} {condition.Reason}: {condition.Message}\n");
        }

        return text.ToString();
    }
}
