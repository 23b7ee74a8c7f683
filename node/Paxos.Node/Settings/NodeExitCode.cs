namespace Paxos.Node.Settings;

/// <summary>The process's exit codes.</summary>
internal static class NodeExitCode
{
    /// <summary>It stopped as it was asked to.</summary>
    public const int Done = 0;

    /// <summary>Something in its environment failed, such as a port in use.</summary>
    public const int Failed = 1;

    /// <summary>A setting is wrong, the data folder included.</summary>
    public const int WrongSettings = 2;

    /// <summary>A bug was found: an invariant does not hold, or an exception was thrown that nothing expects.</summary>
    public const int BugFound = 70;

    /// <summary>The disk failed. An operator must replace it rather than restart the process on it.</summary>
    public const int DiskFailed = 86;
}
