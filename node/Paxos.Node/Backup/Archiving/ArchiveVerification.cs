using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;

namespace Paxos.Node.Backup.Archiving;

/// <summary><c>paxos-node --verify-archive</c>: <c>paxosctl backup verify</c> for a container that has only this program.</summary>
internal static class ArchiveVerification
{
    public const string Option = "--verify-archive";

    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(10);

    /// <returns>The process's exit code.</returns>
    public static int Run(
        IEnumerable<string> arguments, IReadOnlyDictionary<string, string> environment, TextWriter output, TimeProvider time)
    {
        var errors = new SettingErrors();
        var settings = new GivenSettings([.. arguments.Where(word => word != Option)], environment, errors);
        if (errors.Messages.Count > 0 || ArchiveSettings.BindAccess(settings) is not { } access)
        {
            output.WriteLine(string.Join('\n', errors.Messages.DefaultIfEmpty($"{Option} needs the setting archive.")));
            return NodeExitCode.WrongSettings;
        }

        ProcessMemory.LimitHeap(ProcessMemory.FindLimit(null));
        var startedAt = time.GetTimestamp();
        var reportedAt = time.GetTimestamp();
        try
        {
            using var archive = access.Open(environment.GetValueOrDefault, CancellationToken.None);
            var point = new RestorePoint { ClusterId = Archive.ParseClusterId(settings.Optional(SettingTable.ClusterId) ?? "") };
            var result = RestoreForecast.Verify(archive, point, time, new WorkProgress(Report), output.WriteLine);
            output.WriteLine(result.Describe(time.GetElapsedTime(startedAt)));
            return result.IsGood ? NodeExitCode.Done : NodeExitCode.Failed;
        }
        catch (BackupException failure)
        {
            output.WriteLine(failure.Message);
            return NodeExitCode.Failed;
        }

        void Report(WorkProgress progress)
        {
            if (time.GetElapsedTime(reportedAt) >= ReportInterval)
            {
                output.WriteLine(progress);
                reportedAt = time.GetTimestamp();
            }
        }
    }
}
