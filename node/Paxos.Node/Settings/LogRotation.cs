namespace Paxos.Node.Settings;

/// <summary>When a log file is moved aside, and how long such backups are kept.</summary>
/// <param name="DaysMax">0: any age.</param>
/// <param name="BackupsMax">0: any number.</param>
/// <param name="UsesLocalTime">Whether the time in a backup's name is local, and not UTC.</param>
internal sealed record LogRotation(long BytesMax, int DaysMax, int BackupsMax, bool Compresses, bool UsesLocalTime);
