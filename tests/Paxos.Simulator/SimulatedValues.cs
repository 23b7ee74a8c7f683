using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Serving.Snapshots;
using Paxos.Store.Values;

namespace Paxos.Simulator;

/// <summary>
/// A learner's value files. Reads come late and in any order, the disk is full now and then, and a power loss leaves anything of what was
/// not synced. It also checks rules W1, W2 and U3, and that nothing is read before it is written.
/// </summary>
internal sealed class SimulatedValues(NodeId owner, World world) : IValueFiles
{
    private const string Checker = "values";

    private readonly SortedDictionary<long, File> files = [];
    private readonly HashSet<long> damaged = [];

    // The last slot of the learner's log with a value in each file, and the last slot that is trimmed.
    private readonly Dictionary<long, Slot> logged = [];
    private Slot trimmedTo;
    private long busyUntil;

    /// <inheritdoc/>
    public IReadOnlyList<(long File, long Bytes)> Found { get; private set; } = [];

    /// <summary>The bytes of all files.</summary>
    public long Bytes => files.Values.Sum(file => (long)file.Bytes.Count);

    /// <summary>Until when there is no space.</summary>
    public long FullUntil { get; set; }

    /// <summary>The size of the disk, which the value files share with the snapshots; null for no limit.</summary>
    public long? CapacityBytes { get; set; }

    /// <summary>What is left of <see cref="CapacityBytes"/>.</summary>
    public long? FreeBytes => CapacityBytes is { } capacity ? capacity - Bytes - Process.Snapshots.Bytes : null;

    private SimulatedProcess Process => world.Find(owner.Name)!;

    /// <summary>A process starts.</summary>
    public void Open()
    {
        Found = [.. files.Select(file => (file.Key, (long)file.Value.Bytes.Count))];
        busyUntil = 0;
        logged.Clear();
        trimmedTo = Slot.None;
    }

    /// <summary>A role of the process recovers a record, or asks for one.</summary>
    public void Follow(NodeId role, DurableRecord record)
    {
        if (role == owner && record is TrimRecord trim)
        {
            trimmedTo = Slot.Max(trimmedTo, trim.TrimmedTo);
        }
        else if (record is SeparatedChosenRecord chosen)
        {
            if (Process.NodeOf(Role.Learner) is Learner { AppliedTo: var applied, Store.Version: var version }
                && applied >= chosen.Slot && version < ClusterVersion.SeparatedLog)
            {
                throw new ViolationException(Checker, $"U3: {owner} logs a record that a program of version {version} cannot read");
            }

            world.Counters.SeparatedRecords++;
            foreach (var file in chosen.Values.Select(value => ValuePlace.FileOf(value.Address)))
            {
                logged[file] = Slot.Max(logged.GetValueOrDefault(file), chosen.Slot);
            }
        }
    }

    /// <summary>The files for a reader of the log, which also meets records whose values a crash has kept from being written.</summary>
    public IValueFiles ForLogReader() => new LogReaderFiles(this);

    /// <summary>Takes what the learner asks of its process.</summary>
    public void Take(ValueWork work)
    {
        var delay = world.Random.Chance(0.01) ? world.Random.Next(100, 600) : world.Random.Next(0, 5);
        if (work is not ReadValues)
        {
            busyUntil = Math.Max(busyUntil + 1, world.Agenda.Now + delay);
            delay = busyUntil - world.Agenda.Now;
        }

        var incarnation = Process.Incarnation;
        world.Agenda.After(delay, () =>
        {
            if (Process.Incarnation == incarnation && work.Run(this) is { } result)
            {
                Process.Tell(Role.Learner, result);
            }
        });
    }

    /// <inheritdoc/>
    public bool TryRead(long address, Span<byte> value)
    {
        var number = ValuePlace.FileOf(address);
        var offset = ValuePlace.OffsetOf(address);
        if (files.TryGetValue(number, out var file) && offset + value.Length <= file.Bytes.Count)
        {
            world.Counters.ValuesRead++;
            file.Bytes.Slice(offset, value.Length).CopyTo(value);
            return true;
        }

        if (file is not null && !damaged.Contains(number))
        {
            throw new ViolationException(Checker, $"{owner} reads at {offset} in value file {number}, which it has not written so far");
        }

        return false;
    }

    /// <inheritdoc/>
    public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values)
    {
        if (MeasureFreeBytes() < values.Sum(value => value.Length))
        {
            return "the disk is full";
        }

        var number = ValuePlace.FileOf(address);
        var offset = ValuePlace.OffsetOf(address);
        var file = files.TryGetValue(number, out var known) ? known : files[number] = new File();
        if (file.Bytes.Count != offset && !damaged.Contains(number))
        {
            throw new ViolationException(
                Checker, $"{owner} writes at {offset} into value file {number}, which has {file.Bytes.Count} bytes");
        }

        file.Bytes.AddRange(new byte[Math.Max(0, offset - file.Bytes.Count)]);
        file.Bytes.AddRange(values.SelectMany(value => value.ToArray()));
        return string.Empty;
    }

    /// <inheritdoc/>
    public void Sync()
    {
        foreach (var file in files.Values)
        {
            file.Durable = file.Bytes.Count;
        }
    }

    /// <inheritdoc/>
    public void Delete(long file)
    {
        var views = (Process.NodeOf(Role.Learner) as Learner)?.Views ?? [];
        if (Process.Snapshots.Addresses.Any(kept => kept.FindFiles().Contains(file))
            || views.Any(view => view.ListVersions(withCompacted: true).Any(version => version.Place?.File == file)))
        {
            throw new ViolationException(Checker, $"W2: {owner} deletes value file {file}, which a snapshot or an open view names");
        }

        // The log gives up its files on a full disk.
        if (logged.GetValueOrDefault(file) > trimmedTo && FullUntil == 0 && CapacityBytes is null)
        {
            throw new ViolationException(Checker, $"W2: {owner} deletes value file {file}, which slot {logged[file]} of its log names");
        }

        world.Counters.ValueFilesDeleted += files.Remove(file) ? 1 : 0;
    }

    /// <inheritdoc/>
    public long? MeasureFreeBytes() => world.Agenda.Now < FullUntil ? 0 : FreeBytes;

    /// <summary>A snapshot becomes durable.</summary>
    public void RequireDurable(SnapshotAddresses? snapshot)
    {
        foreach (var address in snapshot?.Addresses.Where(it => it != 0 && !damaged.Contains(ValuePlace.FileOf(it))) ?? [])
        {
            if (!(ValuePlace.OffsetOf(address) < files.GetValueOrDefault(ValuePlace.FileOf(address))?.Durable))
            {
                throw new ViolationException(Checker, $"W1: a snapshot of {owner} is durable, and its value at {address:x} is not");
            }
        }
    }

    /// <summary>The power fails: what was not synced is cut anywhere, and may be zeroes.</summary>
    public void LosePower()
    {
        foreach (var (number, file) in files.Where(file => file.Value.Durable < file.Value.Bytes.Count).ToList())
        {
            var length = (int)world.Random.Next(file.Durable, file.Bytes.Count);
            file.Bytes.RemoveRange(file.Durable, file.Bytes.Count - file.Durable);
            file.Bytes.AddRange(new byte[length - file.Durable]);
            if (file.Durable == 0 && world.Random.Chance(0.5))
            {
                files.Remove(number);
            }
        }
    }

    /// <summary>The disk is replaced by an empty one.</summary>
    public void Wipe() => files.Clear();

    /// <summary>A byte of a file rots, or the file is cut short or disappears.</summary>
    public void Damage()
    {
        if (files.Where(file => file.Value.Bytes.Count > 0).ToList() is not { Count: > 0 } written)
        {
            return;
        }

        var (number, file) = written[(int)world.Random.Next(0, written.Count - 1)];
        var at = (int)world.Random.Next(0, file.Bytes.Count - 1);
        damaged.Add(number);
        world.Note(TraceKind.Disk, owner, default, [], $"value file {number} is damaged at {at}");
        switch (world.Random.Next(1, 4))
        {
            case 1:
                files.Remove(number);
                break;
            case 2:
                file.Bytes.RemoveRange(at, file.Bytes.Count - at);
                file.Durable = Math.Min(file.Durable, at);
                break;
            default:
                file.Bytes[at] ^= 1;
                break;
        }
    }

    private sealed class LogReaderFiles(SimulatedValues values) : IValueFiles
    {
        public IReadOnlyList<(long File, long Bytes)> Found => values.Found;

        public bool TryRead(long address, Span<byte> value) =>
            ValuePlace.OffsetOf(address) + value.Length <= values.files.GetValueOrDefault(ValuePlace.FileOf(address))?.Bytes.Count
            && values.TryRead(address, value);

        public string Write(long address, IReadOnlyList<ReadOnlyMemory<byte>> values) => throw new NotSupportedException();

        public void Sync() => throw new NotSupportedException();

        public void Delete(long file) => throw new NotSupportedException();
    }

    private sealed class File
    {
        public List<byte> Bytes { get; } = [];

        public int Durable { get; set; }
    }
}
