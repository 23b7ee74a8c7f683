using k8s;
using k8s.Models;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// The recent drift corrections of an object. The planner is stateless, and uses this record to back off when another controller keeps
/// reverting the object.
/// </summary>
/// <param name="Subject">The object, such as <c>StatefulSet/orders-client</c>.</param>
/// <param name="Content">The hash of the applied content.</param>
/// <param name="Count">How many times in a row this content was applied. It restarts at 1 once the record has expired.</param>
public sealed record Repair(string Subject, string Content, int Count, DateTimeOffset AppliedAt)
{
    /// <summary>Longer than a watch needs to report what was written.</summary>
    private static readonly TimeSpan DelayMin = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan DelayMax = TimeSpan.FromHours(1);

    /// <summary>The backoff resets after this time. GitOps tools revert objects more often than that.</summary>
    private static readonly TimeSpan ExpiresAfter = TimeSpan.FromHours(1);

    /// <summary>When the object may be repaired again: after 5 s, 10 s, 20 s, and so on up to an hour.</summary>
    public DateTimeOffset NextAt => AppliedAt + TimeSpan.FromTicks(
        Math.Min(DelayMax.Ticks, DelayMin.Ticks << Math.Min(Count - 1, 30)));

    /// <summary>Whether the object was reverted after a repair.</summary>
    public bool IsContested => Count > 1;

    public static string SubjectOf(IKubernetesObject<V1ObjectMeta> target) => $"{target.Kind}/{target.Metadata.Name}";

    public static string ContentOf(IKubernetesObject<V1ObjectMeta> target) => target.Metadata.Annotations[ObjectMetadata.AppliedHash];

    public bool IsExpired(DateTimeOffset now) => now > NextAt + ExpiresAfter;

    /// <summary>Returns the record of a new repair.</summary>
    /// <param name="last">The record of the last repair; null if there was none.</param>
    public static Repair Next(IKubernetesObject<V1ObjectMeta> target, Repair? last, DateTimeOffset now) => new(
        SubjectOf(target),
        ContentOf(target),
        last is not null && last.Content == ContentOf(target) && !last.IsExpired(now) ? last.Count + 1 : 1,
        now);
}
