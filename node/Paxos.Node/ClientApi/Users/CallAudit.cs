using Grpc.Core;
using Paxos.Node.Telemetry.Logging;
using Paxos.Store;

namespace Paxos.Node.ClientApi.Users;

/// <summary>
/// Writes client calls to the <see cref="AuditLog"/>: user, address, method, outcome and key range. Unless the user is given, it is derived
/// from the call's token or certificate, using this node's cached auth state (<c>access</c>).
/// </summary>
internal sealed class CallAudit(AuditLog log, KnownAccess access)
{
    public string NameOf(Credentials credentials) => credentials.Identify(access)?.Name ?? string.Empty;

    public void Record(Credentials credentials, string outcome, Operation? operation = null, string? user = null) =>
        log.Write(user ?? NameOf(credentials), AuditLog.From(credentials.Address), credentials.Call, outcome, RangeOf(operation));

    public void RecordRefusal(Credentials credentials, Status status, Operation? operation = null, string? user = null) =>
        log.Refuse(user ?? NameOf(credentials), AuditLog.From(credentials.Address), credentials.Call, status.Detail, RangeOf(operation));

    private static string RangeOf(Operation? operation)
    {
        KeyRange range = ((operation as BoundedReadOperation)?.Read ?? operation) switch
        {
            PutOperation it => new(it.Key, default),
            CompareAndSetOperation it => new(it.Key, default),
            RangeOperation it => new(it.Key, it.RangeEnd),
            DeleteRangeOperation it => new(it.Key, it.RangeEnd),
            ChangesOperation it => new(it.Key, it.RangeEnd),
            AuthorizeOperation it => it.Range,
            GrantPermissionOperation it => it.Grant.Range,
            RevokePermissionOperation it => it.Range,
            _ => default,
        };
        return AuditLog.Range(range.From.Span, range.RangeEnd.Span);
    }
}
