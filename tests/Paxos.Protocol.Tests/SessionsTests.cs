using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Testing.Store;

namespace Paxos.Protocol.Tests;

/// <summary>
/// Ongaro, "Consensus: Bridging Theory and Practice" (2014), section 6.3: servers keep for each client the responses
/// of the commands that it may still send again, the client tells which it no longer needs, and sessions expire by an
/// agreed time.
/// </summary>
[Trait("Rule", "L3")]
public class SessionsTests
{
    private static readonly SessionId One = SessionId.Of(new Slot(1), 0);
    private static readonly SessionId Two = SessionId.Of(new Slot(1), 1);

    private readonly SessionTable sessions = new();

    [Fact]
    public void The_id_of_a_session_is_its_slot_and_its_index_in_the_batch()
    {
        Assert.Equal(new SessionId((7 * 4096) + 5), SessionId.Of(new Slot(7), 5));
        Assert.Equal("7/5", SessionId.Of(new Slot(7), 5).ToString());
        Assert.Throws<InvariantException>(() => SessionId.Of(new Slot(7), 4096));
        Assert.Throws<InvariantException>(() => SessionId.Of(new Slot(1UL << 52), 0));
    }

    // Rule L3: each command once. Section 6.3: "the server responds with the cached response without re-executing".
    [Fact]
    public void A_command_is_executed_once_and_its_copies_get_the_same_response()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);

        Assert.Equal(CommandAdmission.Execute, sessions.Admit(One, 1, 1, 0, out _));
        sessions.Record(One, 1, Response(1), default);

        Assert.Equal(CommandAdmission.Duplicate, sessions.Admit(One, 1, 1, 0, out var response));
        Assert.Equal(Response(1), response.ToArray());
    }

    [Fact]
    public void Commands_under_way_together_may_arrive_in_any_order()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);

        foreach (var sequence in (ulong[])[3, 1, 2])
        {
            Assert.Equal(CommandAdmission.Execute, sessions.Admit(One, sequence, 1, 0, out _));
            sessions.Record(One, sequence, Response(sequence), default);
        }

        Assert.Equal([1UL, 2, 3], sessions.ResponsesFrom(One, 0).Select(kept => kept.Sequence));
    }

    // Section 6.3: "each request ... includes the lowest sequence number for which it has not yet received a response".
    [Fact]
    public void Acknowledged_responses_are_dropped_and_so_are_late_copies_of_their_commands()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 1, ackedBelow: 1);
        Execute(One, 2, ackedBelow: 1);

        Execute(One, 3, ackedBelow: 3);

        Assert.Equal([3UL], sessions.ResponsesFrom(One, 0).Select(kept => kept.Sequence));
        Assert.Equal(CommandAdmission.Acknowledged, sessions.Admit(One, 2, 1, 0, out _));
    }

    [Fact]
    public void A_command_that_never_arrived_is_dropped_after_a_later_acknowledgement()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 2, ackedBelow: 2);

        Assert.Equal(CommandAdmission.Acknowledged, sessions.Admit(One, 1, 1, 0, out _));
    }

    [Fact]
    public void An_older_acknowledgement_lowers_nothing()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 5, ackedBelow: 5);

        Execute(One, 6, ackedBelow: 2);

        Assert.Equal(5UL, sessions.Export().Single().AckedBelow);
        Assert.Equal(CommandAdmission.Acknowledged, sessions.Admit(One, 4, 1, 0, out _));
    }

    [Fact]
    public void A_duplicate_acknowledges_what_its_newer_copy_says()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 1, ackedBelow: 1);
        Execute(One, 2, ackedBelow: 1);

        Assert.Equal(CommandAdmission.Duplicate, sessions.Admit(One, 2, 2, 0, out _));

        Assert.Equal([2UL], sessions.ResponsesFrom(One, 0).Select(kept => kept.Sequence));
    }

    [Fact]
    public void A_command_beyond_the_window_leaves_no_trace_and_is_executed_when_the_window_has_moved()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 1, ackedBelow: 1);
        var before = Digest(sessions);

        Assert.Equal(CommandAdmission.WindowFull, sessions.Admit(One, 1025, 1, 500, out _));
        Assert.Equal(CommandAdmission.WindowFull, sessions.Admit(One, 1026, 2, 500, out _));
        Assert.Equal(CommandAdmission.WindowFull, sessions.Admit(One, ulong.MaxValue, 1, 500, out _));
        Assert.Equal(before, Digest(sessions));

        Assert.Equal(CommandAdmission.Execute, sessions.Admit(One, 1024, 1, 500, out _));
        Assert.Equal(CommandAdmission.Execute, sessions.Admit(One, 1025, 2, 500, out _));
    }

    [Fact]
    public void An_acknowledged_command_changes_nothing()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 5, ackedBelow: 5);
        var before = Digest(sessions);

        Assert.Equal(CommandAdmission.Acknowledged, sessions.Admit(One, 4, 4, 500, out _));
        Assert.Equal(CommandAdmission.Acknowledged, sessions.Admit(One, 5, 6, 500, out _));

        Assert.Equal(before, Digest(sessions));
    }

    // Section 6.3: a server that does not know the session cannot know whether the command was executed; it must say
    // so.
    [Fact]
    public void A_command_of_an_unknown_session_is_answered_as_expired()
    {
        Assert.Equal(CommandAdmission.SessionExpired, sessions.Admit(One, 1, 1, 0, out _));
        Assert.False(sessions.Touch(One, 0));
        Assert.False(sessions.Contains(One));
        Assert.Empty(sessions.ResponsesFrom(One, 0));
    }

    [Fact]
    public void Sessions_have_independent_sequences()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        sessions.Open(Two, nonce: 1, clusterTime: 0);
        Execute(One, 1, ackedBelow: 1);

        Assert.Equal(CommandAdmission.Execute, sessions.Admit(Two, 1, 1, 0, out _));
    }

    // Section 6.3: expiry must be decided by the replicated log's own time, or servers would differ.
    [Fact]
    public void A_session_expires_when_it_was_idle_for_longer_than_the_time_to_live()
    {
        sessions.Open(One, nonce: 1, clusterTime: 1_000);
        sessions.Open(Two, nonce: 2, clusterTime: 1_000);
        sessions.Touch(Two, 1_500);

        Assert.Empty(sessions.Expire(2_000, timeToLiveMilliseconds: 1_000));
        Assert.Equal([One], sessions.Expire(2_001, timeToLiveMilliseconds: 1_000));
        Assert.Equal([Two], sessions.Expire(9_999, timeToLiveMilliseconds: 1_000));
        Assert.Equal(0, sessions.Count);
    }

    [Fact]
    public void A_command_and_a_duplicate_keep_the_session_alive()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        sessions.Admit(One, 1, 1, 1_000, out _);
        sessions.Record(One, 1, Response(1), default);
        Assert.Empty(sessions.Expire(1_900, timeToLiveMilliseconds: 1_000));

        sessions.Admit(One, 1, 1, 1_900, out _);

        Assert.Empty(sessions.Expire(2_900, timeToLiveMilliseconds: 1_000));
        Assert.Equal([One], sessions.Expire(2_901, timeToLiveMilliseconds: 1_000));
    }

    [Fact]
    public void An_earlier_cluster_time_changes_no_session()
    {
        sessions.Open(One, nonce: 1, clusterTime: 1_000);

        Assert.True(sessions.Touch(One, 400));

        Assert.Equal(1_000, sessions.Export().Single().LastActive);
    }

    [Fact]
    public void One_session_too_many_closes_the_one_idle_for_longest_and_the_oldest_among_equals()
    {
        for (var i = 0; i < SessionTable.CountMax; i++)
        {
            Assert.Null(sessions.Open(new SessionId((ulong)i + 1), nonce: 0, clusterTime: 10));
        }

        sessions.Touch(new SessionId(1), 20);

        Assert.Equal(new SessionId(2), sessions.Open(new SessionId(1_000_000), nonce: 0, clusterTime: 30));
        Assert.Equal(new SessionId(3), sessions.Open(new SessionId(1_000_001), nonce: 0, clusterTime: 30));
        Assert.Equal(SessionTable.CountMax, sessions.Count);
        Assert.True(sessions.Contains(new SessionId(1)));
    }

    [Fact]
    public void Responses_can_be_read_again_from_the_acknowledged_sequence_on()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        for (var sequence = 1UL; sequence <= 4; sequence++)
        {
            Execute(One, sequence, ackedBelow: 1);
        }

        var before = Digest(sessions);

        Assert.Equal([3UL, 4], sessions.ResponsesFrom(One, 3).Select(kept => kept.Sequence));
        Assert.Equal(before, Digest(sessions));
    }

    [Fact]
    public void Executing_a_command_twice_or_without_a_session_is_a_bug()
    {
        sessions.Open(One, nonce: 1, clusterTime: 0);
        Execute(One, 1, ackedBelow: 1);

        Assert.Throws<InvariantException>(() => sessions.Record(One, 1, Response(1), default));
        Assert.Throws<InvariantException>(() => sessions.Record(One, 2000, Response(1), default));
        Assert.Throws<InvariantException>(() => sessions.Record(Two, 1, Response(1), default));
        Assert.Throws<InvariantException>(() => sessions.Open(One, nonce: 1, clusterTime: 0));
    }

    // Protocol rule: a snapshot must hold windows and cached responses, or a learner that starts from it executes
    // copies again.
    [Fact]
    public void A_table_built_from_an_export_continues_like_the_exported_one()
    {
        var prng = new Prng(41);
        var imported = new SessionTable();
        for (var step = 0; step < 2_000; step++)
        {
            var id = new SessionId((ulong)prng.Next(1, 20));
            var sequence = (ulong)prng.Next(1, 40);
            var ackedBelow = (ulong)prng.Next(1, 30);
            foreach (var table in (SessionTable[])[sessions, imported])
            {
                Step(table, id, sequence, ackedBelow, clusterTime: step * 10);
            }

            Assert.Equal(Digest(sessions), Digest(imported));
            if (step % 100 == 0)
            {
                imported = Imports.ToSessions(sessions.Export());
            }
        }

        Assert.True(sessions.Count > 5);
    }

    public static TheoryData<ulong, ulong[]> BadResponses => new()
    {
        { 5, [4] },
        { 5, [5 + 1024] },
        { 5, [6, 6] },
    };

    [Theory]
    [MemberData(nameof(BadResponses))]
    public void An_import_with_responses_out_of_the_window_or_repeated_is_rejected(ulong ackedBelow, ulong[] sequences)
    {
        var entry = new SessionSnapshot(
            One,
            Nonce: 1,
            LastActive: 0,
            ackedBelow,
            [.. sequences.Select(sequence => new CachedResponse(sequence, Response(sequence)))]);

        Assert.Throws<EncodingException>(() => Imports.ToSessions([entry]));
    }

    [Fact]
    public void Response_that_does_not_fit_is_replaced_by_a_short_one()
    {
        var sessions = new SessionTable();
        sessions.Open(One, 7, 0);
        var forgotten = Response(99);
        sessions.Record(One, 1, new byte[SessionTable.ResponseBytesMax - 1], forgotten);
        sessions.Record(One, 2, new byte[2], forgotten);
        sessions.Record(One, 3, new byte[1], forgotten);

        Assert.Equal(
            [SessionTable.ResponseBytesMax - 1, forgotten.Length, forgotten.Length],
            sessions.ResponsesFrom(One, 0).Select(kept => kept.Response.Length));

        sessions.Admit(One, 4, 2, 0, out _);
        sessions.Record(One, 4, new byte[100], forgotten);
        Assert.Equal([forgotten.Length, forgotten.Length, 100], sessions.ResponsesFrom(One, 0).Select(kept => kept.Response.Length));
    }

    [Fact]
    public void An_import_with_a_repeated_session_is_rejected()
    {
        var entry = new SessionSnapshot(One, Nonce: 1, LastActive: 0, AckedBelow: 1, Responses: []);

        Assert.Throws<EncodingException>(() => Imports.ToSessions([entry, entry]));
    }

    private static void Step(SessionTable table, SessionId id, ulong sequence, ulong ackedBelow, long clusterTime)
    {
        table.Expire(clusterTime, timeToLiveMilliseconds: 400);
        if (!table.Contains(id))
        {
            table.Open(id, nonce: id.Number, clusterTime);
        }
        else if (table.Admit(id, sequence, ackedBelow, clusterTime, out _) is CommandAdmission.Execute)
        {
            table.Record(id, sequence, Response(sequence), default);
        }
    }

    private static ulong Digest(SessionTable table)
    {
        using var digest = new StateDigest();
        table.AddTo(digest);
        return digest.Take();
    }

    private static byte[] Response(ulong sequence) => [(byte)sequence, 7];

    private void Execute(SessionId id, ulong sequence, ulong ackedBelow)
    {
        Assert.Equal(CommandAdmission.Execute, sessions.Admit(id, sequence, ackedBelow, clusterTime: 0, out _));
        sessions.Record(id, sequence, Response(sequence), default);
    }
}
