using System.Globalization;
using Paxos.Consensus.Log;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Telemetry.Writes;

/// <summary>Copies the last writes out of a <see cref="WriteRecorder"/>. A write's id is its session and sequence, as in 4097-12.</summary>
internal static class WriteReport
{
    public const int WritesMax = 10;

    /// <summary>Null unless the text is an id.</summary>
    public static CommandKey? ParseId(string id) => id.Split('-') is [var first, var second]
        && ulong.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var session)
        && ulong.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var sequence) && sequence > 0
            ? new CommandKey(new SessionId(session), sequence)
            : null;

    /// <summary>The write that a reader follows, if it is still kept, and then the newest ones.</summary>
    public static NodeWrites Of(WriteRecorder recorder, CommandKey? followed)
    {
        var newest = recorder.Rings.SelectMany(ring => NumbersOf(ring).Take(WritesMax).Select(number => ring[number]))
            .OrderByDescending(entry => entry.BeganAt).ToList();

        // Writes that wait for a session have no id yet, and only a client node has seen them.
        var unnumbered = newest.Where(entry => entry.Key == default).Select(entry => Describe([(Role.Client, entry)]));
        var keys = newest.Select(entry => entry.Key).Where(key => key != default && key != followed).Distinct().Take(WritesMax).ToList();
        var steps = FindSteps(recorder, followed is { } own ? [own, .. keys] : [.. keys]);
        var last = unnumbered.Concat(keys.Select(key => Describe([.. steps[key]]))).OrderByDescending(write => write.Steps[0].Time);
        return new()
        {
            Followed = followed is { } id && steps.Contains(id) ? Describe([.. steps[id]]) : null,
            Last = { last.Take(WritesMax) },
        };
    }

    private static IEnumerable<long> NumbersOf(WriteRing ring)
    {
        for (var number = ring.End - 1; number >= ring.First; number--)
        {
            yield return number;
        }
    }

    private static ILookup<CommandKey, (Role, WriteEntry)> FindSteps(WriteRecorder recorder, HashSet<CommandKey> keys)
    {
        var steps = new List<(Role Role, WriteEntry Entry)>();
        foreach (var ring in recorder.Rings)
        {
            for (var number = ring.First; number < ring.End; number++)
            {
                if (keys.Contains(ring[number].Key))
                {
                    steps.Add((ring.Role, ring[number]));
                }
            }
        }

        return steps.ToLookup(step => step.Entry.Key);
    }

    private static SeenWrite Describe(IReadOnlyList<(Role Role, WriteEntry Entry)> steps) => new()
    {
        Id = steps[0].Entry.Key is { Sequence: > 0 } key ? $"{key.Session.Number}-{key.Sequence}" : "",
        Kind = $"{steps[0].Entry.Kind}",
        Steps = { steps.Select(step => Describe(step.Role, step.Entry)) },
    };

    private static WriteStep Describe(Role role, WriteEntry entry)
    {
        var step = new WriteStep
        {
            Role = NodeOptions.NameOf(role),
            Time = (entry.BeganAt - DateTime.UnixEpoch.Ticks) / TimeSpan.TicksPerMillisecond,
            Slot = entry.Slot.Number,
            Ballot = entry.Ballot == Ballot.Zero ? "" : $"{entry.Ballot}",
            Voters = { entry.Configuration?.Acceptors.Where((_, index) => entry.Voters.Contains(index)).Select(it => it.Name) ?? [] },
            Revision = entry.Revision,
            Refusal = $"{entry.Error}",
            Failure = entry.Response is 0 or ClientResponseKind.Done ? "" : $"{entry.Response}",
        };
        if (entry.EndedAt != 0)
        {
            step.Milliseconds = Math.Max(0, TimeSpan.FromTicks(entry.EndedAt - entry.BeganAt).TotalMilliseconds);
        }

        return step;
    }
}
