using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Cli.Output;

namespace Paxos.Cli.Local;

/// <summary>A row of <c>local status</c>: one node's process and readiness.</summary>
/// <param name="Pid">Null if the node does not run.</param>
/// <param name="Reason">The reason why the node is not ready; null if it is.</param>
internal sealed record LocalStatus(LocalNode Node, int? Pid, string? Reason, bool UsesTls)
{
    public static void Print(IReadOnlyList<LocalStatus> nodes, Printer printer) => printer.Print(
        new JsonObject { ["nodes"] = new JsonArray([.. nodes.Select(node => node.ToJson())]) },
        output => Table.Write(
            output, ["NAME", "ROLE", "PID", "STATE", "READY", "PAGE"], nodes.Select(node => node.Row(printer.Wide))));

    private string State => Pid is null ? "stopped" : "running";

    private bool Ready => Pid is not null && Reason is null;

    private JsonObject ToJson() => new()
    {
        ["name"] = Node.Name,
        ["role"] = Node.Roles,
        ["pid"] = Pid,
        ["state"] = State,
        ["ready"] = Ready,
        ["reason"] = Pid is null ? null : Reason,
        ["page"] = Node.PageOf(UsesTls),
    };

    private string[] Row(bool wide) =>
    [
        Node.Name,
        Node.Roles,
        Pid?.ToString(CultureInfo.InvariantCulture) ?? "",
        State,
        Ready switch
        {
            true => "yes",
            false when wide && Pid is not null => $"no: {Reason}",
            false => "no",
        },
        Node.PageOf(UsesTls),
    ];
}
