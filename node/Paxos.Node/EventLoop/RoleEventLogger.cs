using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.EventLoop;

/// <summary>Writes the roles' events to the log.</summary>
internal sealed class RoleEventLogger(EventLog eventLog, AuditLog audit) : IRoleEventObserver
{
    public void OnEvent(NodeId role, Event roleEvent)
    {
        eventLog.Write(role, roleEvent);

        // ValuesLost reports stored values that cannot be recovered; Names lists their keys and revisions.
        foreach (var (key, revision) in (roleEvent as ValuesLost)?.Names ?? [])
        {
            // Only the audit log may name keys.
            audit.Write(role.Name, "disk", "value", $"lost at revision {revision}", AuditLog.Range(key.Span, default));
        }
    }
}
