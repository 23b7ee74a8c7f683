using Paxos.Primitives.Encoding;

namespace Paxos.Store.Codecs;

/// <summary>
/// Encodes and decodes prefix quotas, the results of surveys (key listings, searches and usage reports under a prefix), and a key's version
/// history.
/// </summary>
public static class UsageFields
{
    // IsManaged: the quota comes from a PaxosCluster resource.
    public static ByteWriter Quota(this ByteWriter writer, PrefixQuota quota) =>
        writer.Bytes(quota.Prefix.Span).SignedVarint(quota.BytesMax).Boolean(quota.IsManaged);

    public static PrefixQuota Quota(this ref ByteReader reader) =>
        new(reader.Bytes(), reader.SignedVarint()) { IsManaged = reader.Boolean() };

    public static ByteWriter QuotasResult(this ByteWriter writer, QuotasResult result) =>
        writer.SignedVarint(result.Revision)
            .List(result.Quotas, static (writer, usage) => writer.Quota(usage.Quota).SignedVarint(usage.Bytes));

    public static QuotasResult QuotasResult(this ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.List(static (ref reader) => new QuotaUse(reader.Quota(), reader.SignedVarint())));

    // Next is the key at which the next page starts.
    public static ByteWriter SurveyResult(this ByteWriter writer, SurveyResult result) =>
        writer.SignedVarint(result.Revision).List(result.Rows, Row).Row(result.Total).Bytes(result.Next.Span);

    public static SurveyResult SurveyResult(this ref ByteReader reader) =>
        new(reader.SignedVarint(), reader.List(Row), reader.Row(), reader.Bytes());

    // Values in a version history may be truncated for display; ValueBytes is the original length.
    public static ByteWriter VersionsResult(this ByteWriter writer, VersionsResult result) => writer.SignedVarint(result.Revision)
        .List(result.Versions, static (writer, entry) => writer.KeyValue(entry.Version).SignedVarint(entry.ValueBytes))
        .Boolean(result.More);

    public static VersionsResult VersionsResult(this ref ByteReader reader) => new(
        reader.SignedVarint(),
        reader.List(static (ref reader) => new ShownVersion(reader.KeyValue(), reader.SignedVarint())),
        reader.Boolean());

    public static ByteWriter LeaseSurveyResult(this ByteWriter writer, LeaseSurveyResult result) => writer.List(result.Keys, Leased)
        .List(result.Locks, static (writer, queue) => writer.Bytes(queue.Prefix.Span).SignedVarint(queue.Count).List(queue.First, Leased))
        .Bytes(result.Next.Span);

    public static LeaseSurveyResult LeaseSurveyResult(this ref ByteReader reader) => new(
        reader.List(Leased),
        reader.List(static (ref reader) => new LockQueue(reader.Bytes(), reader.SignedVarint(), reader.List(Leased))),
        reader.Bytes());

    private static ByteWriter Leased(ByteWriter writer, LeasedKey key) => writer.Bytes(key.Name.Span).Boolean(key.IsCut)
        .Bytes(key.Value.Span).SignedVarint(key.Lease.Id).SignedVarint(key.Lease.TimeToLiveSeconds).SignedVarint(key.Lease.EndsAt);

    private static LeasedKey Leased(ref ByteReader reader) => new(
        reader.Bytes(), reader.Boolean(), reader.Bytes(), new Lease(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()));

    private static ByteWriter Row(this ByteWriter writer, SurveyRow row) =>
        writer.Bytes(row.Name.Span).Byte((byte)row.Kind).SignedVarint(row.Keys).SignedVarint(row.Bytes).SignedVarint(row.HistoryBytes);

    private static SurveyRow Row(this ref ByteReader reader) => new(
        reader.Bytes(), ByteReader.Known((RowKind)reader.Byte()), reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint());
}
