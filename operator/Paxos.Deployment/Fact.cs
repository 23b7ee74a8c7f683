namespace Paxos.Deployment;

/// <summary>
/// What a planner knows about one question: yes, no, or unknown because nobody answered. It is no <see cref="bool"/>, and has no single
/// opposite, so each use has to say what a missing answer means. A fact that was never set is unknown.
/// </summary>
public readonly record struct Fact
{
    private readonly bool? answer;

    private Fact(bool? answer) => this.answer = answer;

    public static Fact Yes => new(true);

    public static Fact No => new(false);

    public static Fact Unknown => default;

    public bool IsYes => answer == true;

    public bool IsNo => answer == false;

    public bool IsUnknown => answer is null;

    /// <param name="answer">Null if there is none.</param>
    public static Fact Of(bool? answer) => new(answer);

    public override string ToString() => IsYes ? "yes" : IsNo ? "no" : "unknown";
}
