namespace Paxos.Administration.Reporting;

/// <summary>Where a long task tells of what it does. Its result and its failure are not reported here, but returned and thrown.</summary>
public interface IReporter
{
    /// <summary>Something that the user should know of, which does not end the task.</summary>
    public void Warn(string text);

    /// <summary>A step that is done.</summary>
    public void Note(string line);

    /// <summary>Begins to show a state that changes.</summary>
    public IProgressLine StartProgress();
}

/// <summary>The current state of a step. Each text replaces the one before.</summary>
public interface IProgressLine
{
    /// <summary>How often a text that changes all the time is worth showing.</summary>
    public TimeSpan Interval { get; }

    public void Show(string line);

    /// <summary>Keeps the last text. A later one does not replace it.</summary>
    public void End();
}
