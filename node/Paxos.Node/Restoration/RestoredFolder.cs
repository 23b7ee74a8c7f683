using System.Text;
using Google.Protobuf;
using Microsoft.Win32.SafeHandles;
using Paxos.Api.Backups;
using Paxos.Node.ClientApi.Etcd.Backups;
using Paxos.Node.Disk;
using Paxos.Node.Settings;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Node.Restoration;

/// <summary>What <c>etcdutl snapshot restore</c> has left in the data folder, as parts for the store.</summary>
internal sealed class RestoredFolder : IDisposable
{
    private const string ClaimName = $"{EtcdFolder.Name}/loading";
    private const int PartBytes = 512 << 10;
    private const int LeasesPerPart = 10_000;

    /// <summary>The most that the encoding adds to a name or a permission.</summary>
    private const int OverheadBytes = 16;

    private readonly string data;
    private readonly SafeFileHandle file;
    private readonly BackupIndex index;
    private List<SavedKey> keys;
    private BackupAccess? access;

    private RestoredFolder(string data, SafeFileHandle file)
    {
        (this.data, this.file) = (data, file);
        var database = BoltReader.Open(new FileRegion(file, 0, RandomAccess.GetLength(file)));
        index = BackupReader.Read(database ?? throw new InvalidDataException("it is no bbolt file"), _ => { });
        access = index.HasUsers ? AuthBuckets.Decode(index) : null;
        keys = index.SortKeys();
        (KeyCount, Warnings) = (keys.Count, [.. index.DescribeOmissions()]);
        index.Keys.Clear();
        index.Keys.TrimExcess();
    }

    public long Revision => index.Head.Revision;

    public int KeyCount { get; }

    public IReadOnlyList<string> Warnings { get; }

    /// <summary>Whether a node has begun to load it into the data beside it.</summary>
    public bool IsClaimed => File.Exists($"{data}/{ClaimName}");

    public LoadBackupOperation LastPart => new(Revision, [], [], IsLast: true);

    /// <summary>Null if it has neither users nor roles.</summary>
    public AccessState? AccessState => access?.State;

    /// <summary>Reads and checks all of it.</summary>
    /// <returns>Null if there is none, or etcd has run on it: its WAL may then have newer writes, and its members may differ.</returns>
    /// <exception cref="DataFolderException">It cannot be loaded as it is.</exception>
    public static RestoredFolder? Open(NodeOptions options)
    {
        var folder = $"{options.Data}/member/snap";
        SafeFileHandle? file = null;
        try
        {
            // The mark's index is that of the database until etcd applies anything.
            if (!options.IsEtcd || EtcdFolder.FindRestoreMark(options.Data!) is not { } raft)
            {
                return null;
            }

            file = File.OpenHandle($"{folder}/db");
            var restored = new RestoredFolder(options.Data!, file);
            if (!raft.EndsWith($"-{restored.index.ConsistentIndex}.snap", StringComparison.Ordinal))
            {
                return null;
            }

            restored.Check(options.MaxRequestBytes);
            file = null;
            return restored;
        }
        catch (Exception failure) when (failure is InvalidDataException or InvalidProtocolBufferException or IOException
            or UnauthorizedAccessException)
        {
            throw new DataFolderException(
                $"{folder}/db cannot be read: {failure.Message.TrimEnd('.')}. Check that no etcd runs on it and that the node's user "
                + "owns it. If it is damaged, restore the snapshot into a new folder.",
                failure);
        }
        finally
        {
            file?.Dispose();
        }
    }

    public void Claim() => EtcdFolder.Note(data, ClaimName, "paxos-node loads this folder into the data beside it.");

    /// <summary>The first parts; at least one.</summary>
    public IEnumerable<LoadBackupOperation> ReadUsersAndLeases()
    {
        var part = LastPart with { IsLast = false };
        IEnumerable<BackupAccess> users = access is null
            ? []
            : Split(access.Roles, SizeOf).Select(roles => new BackupAccess(access.State, roles, []))
                .Concat(Split(access.Users, SizeOf).Select(some => new BackupAccess(access.State, [], some)));
        return users.Select(some => part with { Access = some }).Concat(index.Leases.Chunk(LeasesPerPart).Select(leases => part with
        {
            Leases = [.. leases.Select(lease => new GrantLeaseOperation(lease.Id, lease.GrantedSeconds))],
            SecondsLeft = leases.Any(lease => lease.LeftSeconds > 0) ? [.. leases.Select(lease => Math.Max(0, lease.LeftSeconds))] : [],
        })).DefaultIfEmpty(part);
    }

    /// <summary>The parts with the keys, in their order.</summary>
    /// <param name="skip">How many of the first ones are left out.</param>
    public IEnumerable<LoadBackupOperation> ReadKeys(int skip) =>
        Split(keys.Skip(skip), key => (int)key.Place.Length).Select(some => LastPart with
        {
            IsLast = false,
            Keys = [.. some.Select(index.Read).Select(pair =>
                new KeyValue(pair.Key.Memory, pair.Value.Memory, pair.CreateRevision, pair.ModRevision, pair.Version)
                {
                    Lease = pair.Lease,
                })],
        });

    /// <summary>Renames etcd's files, so that neither this program nor etcd starts from them again, and frees the index.</summary>
    /// <returns>Their new folder.</returns>
    public string MoveAside()
    {
        Dispose();
        var target = Enumerable.Range(1, int.MaxValue).Select(number => $"{data}/member.loaded-{number}").First(it => !Path.Exists(it));
        Directory.Move($"{data}/member", target);
        EtcdFolder.Block(data);
        return target;
    }

    public void Dispose()
    {
        file.Dispose();
        access = null;
        keys = [];
    }

    private static int SizeOf(string name) => Encoding.UTF8.GetByteCount(name) + OverheadBytes;

    private static int SizeOf(User user) => SizeOf(user.Name) + user.PasswordHash.Length + user.Roles.Sum(SizeOf);

    private static int SizeOf(UserRole role) =>
        SizeOf(role.Name) + role.Grants.Sum(grant => grant.Range.From.Length + grant.Range.RangeEnd.Length + OverheadBytes);

    private static IEnumerable<List<T>> Split<T>(IEnumerable<T> items, Func<T, int> sizeOf)
    {
        var (part, bytes) = (new List<T>(), 0);
        foreach (var item in items)
        {
            var size = sizeOf(item);
            if (bytes + size > PartBytes && part.Count > 0)
            {
                yield return part;
                (part, bytes) = ([], 0);
            }

            part.Add(item);
            bytes += size;
        }

        yield return part;
    }

    private void Check(int requestBytesMax)
    {
        if (OperationRules.Check(new LoadBackupOperation(Revision: 1, [], [], IsLast: false) { Access = access }) is { } refusal)
        {
            throw new DataFolderException(
                $"The users and roles in {data}/member cannot be loaded. {refusal.Message} Change that in etcd and save again, or start "
                + "with empty folders and run 'paxosctl snapshot restore --without-users FILE'.");
        }

        foreach (var part in ReadUsersAndLeases().Concat(ReadKeys(skip: 0)))
        {
            var largest = part.Keys.Select(entry => entry.Key.Length + entry.Value.Length).DefaultIfEmpty().Max();
            if (largest > Math.Max(requestBytesMax, NodeOptions.DefaultMaxRequestBytes))
            {
                throw new DataFolderException(
                    $"The store in {data}/member has a key with its value of {largest} bytes, and --max-request-bytes is "
                    + $"{requestBytesMax}. Raise that on all members, to {StoreLimits.EntryBytesMax} at most.");
            }

            if (OperationRules.Check(part) is { } violation)
            {
                throw new InvalidDataException(violation.Message);
            }
        }
    }
}
