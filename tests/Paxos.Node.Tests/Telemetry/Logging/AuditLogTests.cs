using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Tests.Telemetry.Logging;

public sealed class AuditLogTests : IDisposable
{
    private readonly FakeTimeProvider clock = new(DateTimeOffset.UnixEpoch);
    private readonly LogRing ring = new(new LogRingOptions(), TimeProvider.System);
    private readonly LoggerFactory loggers;
    private readonly AuditLog audit;

    public AuditLogTests()
    {
        loggers = new LoggerFactory([ring]);
        audit = new AuditLog(loggers, clock);
    }

    private IEnumerable<string> Lines => ring.Read(0, LogLevel.Trace).Lines.Select(line => line.Message);

    public void Dispose()
    {
        loggers.Dispose();
        ring.Dispose();
    }

    [Fact]
    public void A_callers_text_ends_neither_its_field_nor_its_line()
    {
        audit.Write("a\"\n\e", "::1", "Put", "done", AuditLog.Range([0xFF, (byte)'"'], [.. Enumerable.Repeat((byte)'z', 65)]));

        Assert.Equal(
            $"""
            who="a\u0022\u000a\u001b" from=::1 call="Put" range="[\xff\x22, {new string('z', 64)}…)" outcome="done"
            """,
            Lines.Single());
    }

    [Fact]
    public void A_refusal_is_written_once_a_minute_with_the_count_of_the_others()
    {
        Array.ForEach(["alice", "alice", "bob", "alice"], Refuse);
        clock.Advance(AuditLog.RefusalInterval);
        Refuse("alice");

        Assert.Equal(["others=0", "others=0", "others=2"], Lines.Select(line => line.Split(' ')[^1]));
    }

    [Fact]
    public void Ever_new_names_do_not_fill_the_log()
    {
        Array.ForEach([.. Enumerable.Range(0, AuditLog.KindsMax + 10).Select(number => $"{number}")], Refuse);

        Assert.Equal(AuditLog.KindsMax + 1, ring.Counts().Sum(level => level.Count));
    }

    private void Refuse(string who) => audit.Refuse(who, "::1", "Put", "permission denied");
}
