using Paxos.Primitives.Encoding;
using Paxos.Protocol.Tests.Store;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Protocol.Tests.Snapshots.SnapshotSamples;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Snapshots;

/// <summary>Users and roles in snapshots.</summary>
[Trait("Rule", "U3")]
public sealed class AccessSnapshotTests
{
    private readonly StateMachine machine = Machine(2);

    [Fact]
    public void Rights_and_tokens_hold_after_a_snapshot_as_they_were_when_it_began()
    {
        var token = machine.Store.With(AddUsers).With(Enable, Grant(KeyAccess.Read, "a", "c")).LogIn("ann");
        var source = Source(machine);
        var digest = DigestOf(machine);
        var bytes = machine.Store.Access.Bytes;
        machine.Store.With(new DeleteUserOperation("ann"));

        var (manifest, chunks) = Encode(source, chunkBytes: 16, itemsMax: 1);
        var restored = Decode(SnapshotManifest.Decode(manifest.Bytes), chunks).Machine;

        Assert.Equal((digest, bytes), (DigestOf(restored), restored.Store.Access.Bytes));
        Assert.Equal(manifest.Id, Encode(Source(restored), chunkBytes: 16).Manifest.Id);
        Assert.Null(restored.Store.ErrorOf(Range("b").By(token)));
        Assert.Equal(StoreError.PermissionDenied, restored.Store.ErrorOf(Range("c").By(token)));
    }

    [Fact]
    public void Format_is_4_from_the_first_change_of_users_on()
    {
        machine.Store.Apply(Enable);
        machine.Store.With(new DisableAuthOperation(), new ListUsersOperation());
        Assert.Equal(Encode(Source(Machine(2))).Manifest.Id, Encode(Source(machine)).Manifest.Id);
        Assert.Equal(2, Encode(Source(machine)).Manifest.Bytes.Span[8]);

        machine.Store.With(new AddRoleOperation("app"), new DeleteRoleOperation("app"));
        var (manifest, chunks) = Encode(Source(machine));
        Assert.Equal(4, manifest.Bytes.Span[8]);
        Assert.Equal(3, Decode(manifest, chunks).Machine.Store.Access.State.Revision);
    }

    // Learners of different versions compare the hashes of their snapshots.
    [Fact]
    public void Snapshots_have_the_bytes_that_they_always_had()
    {
        var without = Hex();
        machine.Store.With(AddUsers).With(Enable, Grant(KeyAccess.Read, "a", "c"));

        Golden.Check("Paxos.Protocol.Tests/Snapshots/snapshots.txt", $"without users\n{without}with users\n{Hex()}");

        string Hex()
        {
            var (manifest, chunks) = Encode(Source(machine));
            return string.Concat(chunks.Prepend(manifest.Bytes).Select(bytes => Convert.ToHexString(bytes.Span) + "\n"));
        }
    }

    [Fact]
    public void Users_that_no_store_can_have_had_are_refused()
    {
        var state = new AccessState(5, 5, Enable.TokenKey);
        var role = new UserRole("app", []);
        var user = new User("ann", default, 3, ["app"]);
        var importer = new StoreImporter(new StoreMetadata(1, 0));

        Assert.Throws<EncodingException>(() => importer.Add(role));
        Assert.Throws<EncodingException>(() => importer.Add(state with { TokenKey = default }));
        Assert.Throws<EncodingException>(() => importer.Add(state with { KeyRevision = 6 }));
        importer.Add(state);
        Assert.Throws<EncodingException>(() => importer.Add(state));
        Assert.Throws<EncodingException>(() => importer.Add(user));
        importer.Add(role);
        Assert.Throws<EncodingException>(() => importer.Add(role));
        Assert.Throws<EncodingException>(() => importer.Add(user with { Stamp = 6 }));
        importer.Add(user);
        Assert.Throws<EncodingException>(() => importer.Add(user));
    }
}
