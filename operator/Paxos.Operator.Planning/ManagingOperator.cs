namespace Paxos.Operator.Planning;

/// <summary>What an operator does with a cluster that it finds.</summary>
public enum ManagementStep
{
    /// <summary>This operator manages the cluster.</summary>
    Manage,

    /// <summary>Another operator manages it, and this one changes nothing.</summary>
    StandBy,

    /// <summary>
    /// As above, but this operator writes <see cref="ManagingOperator.WithConfirmationRequest"/> to the status, to find out whether the
    /// other one still runs.
    /// </summary>
    RequestConfirmation,
}

/// <summary>What an operator on standby remembers of the managing one.</summary>
/// <param name="IsPending">Whether a confirmation is requested and missing.</param>
/// <param name="Since">When it was requested, or else when it arrived.</param>
public sealed record ConfirmationState(bool IsPending, DateTimeOffset Since);

/// <summary>
/// Decides which of several operator installations manages a cluster: the first one, as long as it runs. Otherwise two operator versions
/// would keep replacing each other's pods. The status names the managing operator, and a standby appends a confirmation request to that
/// name. The managing operator clears it at its next reconciliation; if it does not, the standby takes over. This needs no extra
/// permissions, and causes no writes with a single operator.
/// </summary>
public static class ManagingOperator
{
    private const string RequestSuffix = " (asked by ";

    /// <summary>An operator reconciles each cluster at least once a minute, but its pod may be moving to another host.</summary>
    private static readonly TimeSpan ConfirmationTimeout = TimeSpan.FromMinutes(5);

    /// <summary>Each request costs two writes of the status. Until the next one, nobody notices that the manager was uninstalled.</summary>
    private static readonly TimeSpan ConfirmationInterval = TimeSpan.FromMinutes(2);

    /// <summary>Returns the managing operator from the status; null if there is none.</summary>
    public static string? FromStatus(string? keptBy) => string.IsNullOrEmpty(keptBy) ? null : keptBy.Split(RequestSuffix)[0];

    /// <summary>Returns the value that an operator on standby writes to the status.</summary>
    public static string WithConfirmationRequest(string keptBy, string name) => $"{FromStatus(keptBy)}{RequestSuffix}{name})";

    /// <summary>Decides what this operator does.</summary>
    /// <param name="name">The name of this operator, which all pods of an installation share.</param>
    /// <param name="keptBy">The value of <c>status.keptBy</c>: the managing operator's name, plus any confirmation request.</param>
    /// <param name="state">What the last call returned; null at first.</param>
    /// <param name="now">When the status was read.</param>
    public static (ManagementStep Step, ConfirmationState? State) Decide(
        string name, string? keptBy, ConfirmationState? state, DateTimeOffset now)
    {
        if (FromStatus(keptBy) is not { } manager || manager == name)
        {
            return (ManagementStep.Manage, null);
        }

        // The status still contains an unanswered confirmation request.
        if (manager != keptBy)
        {
            var pending = state is { IsPending: true } ? state : new ConfirmationState(IsPending: true, now);
            return now >= pending.Since + ConfirmationTimeout ? (ManagementStep.Manage, null) : (ManagementStep.StandBy, pending);
        }

        if (state is { IsPending: true })
        {
            return (ManagementStep.StandBy, new ConfirmationState(IsPending: false, now));
        }

        return state is null || now >= state.Since + ConfirmationInterval
            ? (ManagementStep.RequestConfirmation, new ConfirmationState(IsPending: true, now))
            : (ManagementStep.StandBy, state);
    }
}
