using System.Text;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Simulator.Lifecycle;

/// <summary>What two equal stores have in common, as text.</summary>
internal static class StoreContent
{
    public static RangeOperation AllKeys(long revision) => new(KeyRange.Unbounded, KeyRange.Unbounded, 0, revision, 0);

    public static string Keys(KeyValueStore store, long revision = 0) =>
        string.Join(' ', ((RangeResult)store.Current().Read(AllKeys(revision))).KeyValues.Select(Describe));

    public static string Changes(KeyValueStore store, long revision)
    {
        var log = store.KeySpace.Changes;
        var first = log.IndexOf(revision);
        return string.Join(' ', Enumerable.Range(first, log.IndexOf(revision + 1) - first).Select(index =>
        {
            var version = log.Read(index, out var key);
            return Describe(StoreView.ToKeyValue(key, version));
        }));
    }

    public static string Users(KeyValueStore store, bool withPasswords) => string.Join(' ', [
        $"{store.Access.State.IsEnabled}",
        .. store.Access.Users.Values.Select(it => $"{it.Name}:{(withPasswords ? Text(it.PasswordHash) : "")}:{string.Join('+', it.Roles)}"),
        .. store.Access.Roles.Values.Select(role => role.Name + string.Concat(role.Grants.Select(it => Text(it.Range.From) + it.Access))),
    ]);

    /// <param name="isExact">Whether it includes what only a fence makes equal: passwords, and the times of leases with reused ids.</param>
    public static string All(KeyValueStore store, bool isExact) => $"{store.Revision} {Keys(store)} {Users(store, isExact)} "
        + string.Join(' ', store.Current().Leases.Select(lease => $"{lease.Id}:{(isExact ? lease.TimeToLiveSeconds : 0)}"))
        + string.Concat(store.Quotas.Select(use => $" {Text(use.Quota.Prefix)}:{use.Bytes}/{use.Quota.BytesMax}"));

    private static string Describe(KeyValue it) =>
        $"{Text(it.Key)}={Text(it.Value)}@{it.CreateRevision}.{it.ModRevision}.{it.Version}.{it.Lease}";

    private static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);
}
