namespace Paxos.Processes.Plotting;

/// <summary>One diagram of a picture.</summary>
/// <param name="Title">What it shows.</param>
/// <param name="Lines">Its lines with their names.</param>
/// <param name="Steps">What is written at 0, 1 and so on across; null: the scale across doubles from mark to mark.</param>
internal sealed record Panel(
    string Title, IReadOnlyList<(string Name, (double X, double Y)[] Points)> Lines, IReadOnlyList<string>? Steps = null);
