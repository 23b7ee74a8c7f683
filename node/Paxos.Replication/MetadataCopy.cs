using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>Copies what a watch does not report, except for leases: users, quotas, compactions and members.</summary>
internal sealed class MetadataCopy(FeederContext context, FeederWorker worker)
{
    private const long DayMilliseconds = 86_400_000;
    private const long CheapCheckMilliseconds = 350;

    /// <summary>Whether the users can be checked often. At etcd 3.4 a check reads every user and role.</summary>
    public bool IsVersionCheap { get; private set; }

    private Tenure Tenure => worker.Tenure;

    /// <param name="needsPasswords">Whether to copy even an unchanged version, if that may hide a changed password.</param>
    public IEnumerable<FeederCall> CopyUsers(bool needsPasswords)
    {
        var askedAt = context.Now;
        var check = new ReadUsersVersion();
        yield return check;
        var (version, isExact) = check.Result;
        IsVersionCheap = isExact || context.Now.Since(askedAt) < CheapCheckMilliseconds;
        var own = context.State.Users;
        var isDue = needsPasswords || Math.Abs(context.Date - own.At) > DayMilliseconds;
        if (own.At != 0 && version == own.Version && (isExact || !isDue))
        {
            yield break;
        }

        var read = new ReadSourceUsers();
        yield return read;
        var access = Normalize(read.Result);
        if (BackupLoader.Check(access) is { } refusal)
        {
            yield return worker.Fail(ReplicaCondition.TooLarge, $"the users cannot be copied. {refusal.Message} Change them at the source");
        }

        var history = new HistoryCheck(context, worker);
        foreach (var call in history.RunForUsers((version, isExact)))
        {
            yield return call;
        }

        if (!history.HasPassed)
        {
            yield break;
        }

        // Users that changed during the download belong to no known version, and are copied again.
        check = new ReadUsersVersion();
        yield return check;
        foreach (var page in ToPages(access, check.Result.Version == version ? new(version, context.Date) : default))
        {
            yield return worker.Write(page);
        }
    }

    public IEnumerable<FeederCall> CopyQuotas()
    {
        var read = new ReadSourceQuotas();
        yield return read;
        if (Tenure.Quotas?.Select(Describe).SequenceEqual(read.Result.Select(Describe)) != true)
        {
            Tenure.Quotas = null;
            yield return worker.Write(new CopyQuotas(read.Result));
            Tenure.Quotas = read.Result;
        }

        static (string, long, bool) Describe(PrefixQuota it) => (Convert.ToHexString(it.Prefix.Span), it.BytesMax, it.IsManaged);
    }

    // Applications such as Kubernetes compact only the source, so the replica's history would otherwise grow without end.
    public IEnumerable<FeederCall> CopyCompaction()
    {
        var own = Math.Max(context.Known!.CompactRevision, KeyValueStore.FirstRevision);
        var revision = context.Revision;
        var oldest = new OldestRevisionSearch(own, revision + 1);
        foreach (var call in oldest.Run())
        {
            yield return call;
        }

        if (oldest.Found > own && oldest.Found <= revision)
        {
            yield return worker.Write(new CopyCompaction(oldest.Found));
        }
    }

    public IEnumerable<FeederCall> ReadMembers()
    {
        if (Tenure.Report.Kind == SourceKind.Etcd)
        {
            var list = new ReadSourceMembers();
            yield return list;
            Tenure.Members = list.Members;
        }
    }

    private static BackupAccess Normalize(BackupAccess access)
    {
        var revision = Math.Max(access.State.Revision, AccessState.Initial.Revision + 1);
        return new BackupAccess(
            access.State.IsEnabled ? new(revision, revision, access.State.TokenKey) : AccessState.Initial with { Revision = revision },
            [.. access.Roles.OrderBy(role => role.Name, StringComparer.Ordinal)],
            [.. access.Users.OrderBy(user => user.Name, StringComparer.Ordinal)]);
    }

    // Roles and users share pages, so that a usual table changes in one command.
    private IEnumerable<CopyUsers> ToPages(BackupAccess access, CopiedUsers copied)
    {
        object[] entries = [.. access.Roles, .. access.Users];
        var parts = Entries.Split(entries, it => it is User user ? user.Bytes : ((UserRole)it).Bytes, context.Options.CommandBytes)
            .DefaultIfEmpty([])
            .ToList();
        var afterRole = "";
        var afterUser = "";
        foreach (var part in parts)
        {
            var page = new BackupAccess(access.State, [.. part.OfType<UserRole>()], [.. part.OfType<User>()]);
            yield return new CopyUsers(page, afterRole, afterUser, IsLast: part == parts[^1], copied);
            afterRole = page.Roles is [.., var role] ? role.Name : afterRole;
            afterUser = page.Users is [.., var user] ? user.Name : afterUser;
        }
    }
}
