using System.Security.Cryptography;
using Google.Protobuf;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Secrets;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.Archiving;

/// <summary>The CA and the passwords in an archive.</summary>
public sealed class CredentialObjectTests : IDisposable
{
    private const ulong First = 0xaa;
    private const ulong Second = 0xbb;
    private const ulong Third = 0xcc;

    private static readonly byte[] Key = RandomNumberGenerator.GetBytes(32);
    private static readonly byte[] NewKey = RandomNumberGenerator.GetBytes(32);

    private readonly MemoryObjects bucket = new() { IsLocked = true };

    public void Dispose() => bucket.Dispose();

    [Fact]
    public void Only_a_change_or_a_new_key_is_written_and_one_object_stays()
    {
        Of(First, Key).Save(With("one"));
        Of(First, Key).Save(With("one"));
        Assert.Single(bucket.Written);

        Of(First, Key).Save(With("two"));
        Of(First, NewKey, Key).Save(With("two"));

        Assert.Equal(3, bucket.Written.Count);
        Assert.Single(bucket.Objects);
        Assert.Equal(With("two"), Of(First, NewKey).Read());
    }

    [Fact]
    public void An_archive_that_is_not_encrypted_holds_none()
    {
        Of(First, Key).Save(With("one"));

        Assert.False(Of(First, null, Key).Save(With("two")));

        Assert.Empty(bucket.Objects);
    }

    [Fact]
    public void What_cannot_be_read_is_a_failure_and_the_next_save_repairs_it()
    {
        Of(First, Key).Save(With("one"));
        Assert.ThrowsAny<BackupException>(() => Of(First, NewKey).Read());
        Assert.ThrowsAny<BackupException>(() => Of(First, [null]).Read());
        bucket.Objects.Single().Value[40] ^= 1;
        Assert.Throws<DamagedArchiveException>(() => Of(First, Key).Read());

        Of(First, Key).Save(With("one"));

        Assert.Equal(With("one"), Of(First, Key).Read());
    }

    [Fact]
    public void An_unencrypted_object_is_refused_although_the_key_file_accepts_others()
    {
        var path = $"{new HistoryId(First).Folder}credentials/{7:D20}";
        bucket.Open().Write(path, With("foreign").ToByteArray());

        Assert.Contains(path, Assert.Throws<DamagedArchiveException>(() => Of(First, Key, null).Read()).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_restore_takes_those_of_its_source_or_of_the_nearest_ancestor()
    {
        Assert.Null(ReadSource(new()));
        AddHistory(First, parent: null);
        Assert.Null(ReadSource(new()));

        Of(First, Key).Save(With("first"));
        AddHistory(Second, First);
        AddHistory(Third, Second);
        Assert.Equal(With("first"), ReadSource(new()));

        Of(Second, Key).Save(With("second"));
        Assert.Equal(With("second"), ReadSource(new()));
        Assert.Equal(With("first"), ReadSource(new() { ClusterId = First }));
    }

    [Fact]
    public void Two_current_histories_are_not_guessed_between()
    {
        AddHistory(First, parent: null);
        AddHistory(Second, parent: null);

        Assert.Throws<BackupException>(() => ReadSource(new()));
    }

    private static ClusterCredentials With(string password) => new() { Passwords = { ["root"] = password, ["app"] = "other" } };

    private CredentialObjects Of(ulong clusterId, params byte[]?[] keys) => new(bucket.Open(new(keys)), clusterId);

    private ClusterCredentials? ReadSource(RestorePoint point) => CredentialObjects.ReadSource(bucket.Open(new([Key])), point, Third);

    private void AddHistory(ulong clusterId, ulong? parent)
    {
        var (archive, end) = (bucket.Open(new([Key])), new Slot(9));
        var history = archive.Of(new HistoryId(clusterId));
        history.WriteMarker(new(parent is { } id ? new HistoryId(id) : null, end, end, DateTimeOffset.UnixEpoch, ClusterTime: 0));
        archive.Write(history.PathOf(new BaseName(end, Revision: 2, DateTimeOffset.UnixEpoch, Bytes: 1, ChainHash.Empty)), "manifest"u8);
    }
}
