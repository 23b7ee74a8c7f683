using Paxos.Api.Text;

namespace Paxos.Node.Settings;

/// <summary>Everything that is wrong with the settings, so that one start reports every error.</summary>
internal sealed class SettingErrors
{
    private readonly List<string> messages = [];

    public IReadOnlyList<string> Messages => messages;

    public void Add(string message) => messages.Add(message);

    /// <summary>Reports an unknown name, and suggests the closest known name.</summary>
    public void AddUnknown(string what, string name, IEnumerable<string> known, string source)
    {
        var nearest = WordSuggestion.FindNearest(name, known);
        var hint = SecuritySettings.FindAdvice(name) ?? (nearest is null ? "'paxos-node --help' lists all." : $"Did you mean '{nearest}'?");
        messages.Add($"Unknown {what} '{name}' ({source}). {hint}");
    }
}
