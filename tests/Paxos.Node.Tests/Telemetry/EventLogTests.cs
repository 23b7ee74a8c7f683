using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Paxos.Consensus.Log;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;
using Paxos.Testing.Roles;

namespace Paxos.Node.Tests.Telemetry;

public sealed class EventLogTests
{
    [Fact]
    public void Each_event_of_the_core_has_its_message()
    {
        using var ring = new LogRing(new LogRingOptions(), TimeProvider.System);
        using var loggers = LoggerFactory.Create(logging => logging.AddProvider(ring).SetMinimumLevel(LogLevel.Trace));
        var history = new EventHistory("node1", TimeProvider.System);
        var log = new EventLog(new EventCounters(), history, new LogThrottle(TimeProvider.System), loggers.CreateLogger<EventLog>());
        var types = CoreTypes.All.Where(type => type.IsSubclassOf(typeof(Event)) && !type.IsAbstract);

        foreach (var type in types.OrderBy(type => type.Name, StringComparer.Ordinal))
        {
            log.Write(new NodeId("n1", Role.Acceptor), (Event)Sample(type, "fact"));
        }

        var lines = ring.Read(0, LogLevel.Trace).Lines.OrderBy(line => line.EventId);
        Golden.Check("Paxos.Node.Tests/Telemetry/event-messages.txt", string.Concat(
            lines.Select(line => $"{line.EventId} {line.Level}: {line.Message}\n")));
    }

    // Texts have the name of their parameter, and numbers are 0.
    private static object Sample(Type type, string name)
    {
        if (type == typeof(string))
        {
            return $"<{name}>";
        }

        if (type == typeof(Configuration))
        {
            return Configuration.Form([new ConfiguredAcceptor("a1", default)]);
        }

        if (type.IsInterface)
        {
            return Array.CreateInstance(type.GenericTypeArguments[0], 0);
        }

        if (type.IsValueType)
        {
            return RuntimeHelpers.GetUninitializedObject(type);
        }

        var constructor = type.GetConstructors()[0];
        return constructor.Invoke([.. constructor.GetParameters().Select(parameter => Sample(parameter.ParameterType, parameter.Name!))]);
    }
}
