using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Testing.Disks;

namespace Paxos.Simulator.Archiving;

/// <summary>An object store that lists in pages, is slow, and fails before or after a call has had its effect.</summary>
internal sealed class SimulatedObjects(ArchiveWorld world, bool isFolder)
{
    private readonly ObjectVolume volume = new();
    private readonly ObjectVolume mountPoint = new();
    private bool hasSlowCall;

    public bool IsFolder => isFolder;

    public bool IsAway { get; set; }

    /// <summary>Whether the learners see an empty folder in its place.</summary>
    public bool IsUnmounted { get; set; }

    public IReadOnlyCollection<string> Names => volume.Names;

    /// <param name="caller">Null for the judge, who meets no faults.</param>
    public Archive Open(ModelLearner? caller = null) =>
        new(new Connection(this, caller), ArchiveKeys.None, "the archive", CancellationToken.None);

    public void Lose(string name) => volume.Delete(name);

    public void FlipBit(string name) => volume.Contents[name][^1]++;

    private TResult Call<TResult>(ModelLearner? caller, Func<ObjectVolume, TResult> call)
    {
        if (caller is null)
        {
            return call(volume);
        }

        caller.Requests++;
        Disturb(caller);
        var result = call(IsUnmounted ? mountPoint : volume);
        Disturb(caller);
        return result;
    }

    private void Disturb(ModelLearner caller)
    {
        if (!hasSlowCall && world.Random.Chance(world.Noise.SlowCall / 2))
        {
            world.Counters.SlowArchiveCalls++;
            var archiver = caller.Archiver;
            hasSlowCall = true;
            world.Run(world.Random.Next(1, world.Random.Chance(0.3) ? 60 : 5));
            hasSlowCall = false;
            if (caller.Archiver != archiver)
            {
                throw new ProcessDiedException();
            }
        }

        if (IsAway || world.Random.Chance(world.Noise.FailedCall / 2))
        {
            world.Counters.FailedArchiveCalls++;
            throw new BackupException("It does not respond.", new IOException());
        }
    }

    private bool Change(ModelLearner? caller, string what, Action<ObjectVolume> change) => Call(caller, target =>
    {
        world.Note(caller?.Title ?? "judge", what);
        change(target);
        return true;
    });

    private sealed class Connection(SimulatedObjects objects, ModelLearner? caller) : IObjectStore
    {
        public bool IsFolder => objects.IsFolder;

        public bool IsThreadSafe => false;

        public void Write(string name, ArraySegment<byte> content)
        {
            caller?.CheckTimelineIsSaved();
            objects.Change(caller, $"writes {name}", volume => volume.Write(name, [.. content]));
        }

        public byte[]? Read(string name) => objects.Call(caller, volume => volume.Contents.GetValueOrDefault(name)?.ToArray());

        public IEnumerable<string> List(string folder, string after = "") =>
            ObjectVolume.List(after, from => objects.Call(caller, volume => volume.ListPage(folder, from)));

        public void Delete(string name) => objects.Change(caller, $"deletes {name}", volume => volume.Delete(name));

        public void Dispose()
        {
        }
    }
}
