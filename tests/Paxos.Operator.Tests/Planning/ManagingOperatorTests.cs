using Paxos.Operator.Planning;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Which of two operators keeps a cluster.</summary>
public sealed class ManagingOperatorTests
{
    private const string First = "paxos-system/paxos-operator";
    private const string Second = "team/paxos-operator";

    private static readonly DateTimeOffset Start = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData(Second)]
    [InlineData($"{Second} (asked by {First})")]
    public void A_cluster_without_another_operator_is_managed_at_once(string? keptBy) =>
        Assert.Equal((ManagementStep.Manage, null), ManagingOperator.Decide(Second, keptBy, null, Start));

    [Fact]
    public void While_the_first_operator_responds_the_second_is_on_standby_and_requests_a_confirmation_every_few_minutes()
    {
        var keptBy = First;
        var questions = 0;
        ConfirmationState? seen = null;
        for (var minute = 0; minute < 24 * 60; minute++)
        {
            (var step, seen) = ManagingOperator.Decide(Second, keptBy, seen, Start + TimeSpan.FromMinutes(minute));
            Assert.NotEqual(ManagementStep.Manage, step);
            if (step == ManagementStep.RequestConfirmation)
            {
                questions++;
                Assert.Equal(ManagementStep.Manage,
                    ManagingOperator.Decide(First, ManagingOperator.WithConfirmationRequest(keptBy, Second), null, Start).Step);
            }
        }

        Assert.InRange(questions, 24 * 60 / 4, 24 * 60 / 2);
    }

    [Theory]
    [InlineData(false, 5)]
    [InlineData(true, 7)]
    public void When_the_first_operator_does_not_respond_the_second_takes_over_within_minutes(bool hasJustConfirmed, int minutes)
    {
        var keptBy = First;
        var seen = hasJustConfirmed ? new ConfirmationState(IsPending: false, Start) : null;
        for (var minute = 0; ; minute++)
        {
            (var step, seen) = ManagingOperator.Decide(Second, keptBy, seen, Start + TimeSpan.FromMinutes(minute));
            keptBy = step == ManagementStep.RequestConfirmation ? ManagingOperator.WithConfirmationRequest(keptBy, Second) : keptBy;
            if (step == ManagementStep.Manage)
            {
                Assert.Equal(minutes, minute);
                break;
            }
        }
    }

    [Fact]
    public void An_operator_that_starts_anew_while_a_question_is_open_waits_its_time()
    {
        var asked = ManagingOperator.WithConfirmationRequest(First, Second);

        var (step, seen) = ManagingOperator.Decide(Second, asked, null, Start);

        Assert.Equal(ManagementStep.StandBy, step);
        Assert.Equal(ManagementStep.StandBy, ManagingOperator.Decide(Second, asked, seen, Start + TimeSpan.FromMinutes(4)).Step);
        Assert.Equal(ManagementStep.Manage, ManagingOperator.Decide(Second, asked, seen, Start + TimeSpan.FromMinutes(5)).Step);
        Assert.Equal($"{First} (asked by third/paxos-operator)", ManagingOperator.WithConfirmationRequest(asked, "third/paxos-operator"));
    }
}
