using System.CommandLine;
using Paxos.Administration.Failures;

namespace Paxos.Cli.CommandLine;

/// <summary>The values of options, from the command line or else from etcdctl's environment variables.</summary>
/// <param name="readVariable">Null if environment variables do not apply.</param>
internal sealed class OptionValues(ParseResult parsed, Func<string, string?>? readVariable = null)
{
    /// <summary>Whether the command is known to call no other servers than its endpoints.</summary>
    public bool CallsOnlyEndpoints => parsed.CommandResult.Command is EtcdctlCommand { HasDestination: false };

    /// <summary>The option or the variable that gives the value, for messages.</summary>
    public string SourceOf(Option option) => ReadVariable(option) is null ? EtcdctlName(option) : VariableOf(option);

    /// <summary>Null if the value is missing or empty.</summary>
    public string? Text(Option<string?> option) => (ReadVariable(option) ?? parsed.GetValue(option)) is { Length: > 0 } text ? text : null;

    public bool IsSet(Option<bool> option) =>
        ReadVariable(option) is { } text ? ArgumentNormaliser.ParseBoolean(VariableOf(option), text) : parsed.GetValue(option);

    /// <exception cref="CommandFailure">Usage: the variable's value is invalid for the option.</exception>
    public T? Value<T>(Option<T> option)
    {
        if (ReadVariable(option) is not { } text)
        {
            return parsed.GetValue(option);
        }

        var result = new Command("variable") { option }.Parse([$"{option.Name}={text}"]);
        return result.Errors is [var error, ..]
            ? throw CommandFailure.Usage($"{VariableOf(option)}: {error.Message}")
            : result.GetValue(option);
    }

    // If paxosctl and etcdctl name an option differently, etcdctl's name is the alias that starts with "--".
    private static string EtcdctlName(Option option) =>
        option.Aliases.FirstOrDefault(alias => alias.StartsWith("--", StringComparison.Ordinal)) ?? option.Name;

    private static string VariableOf(Option option) => $"ETCDCTL_{EtcdctlName(option)[2..].Replace('-', '_').ToUpperInvariant()}";

    private string? ReadVariable(Option option) =>
        parsed.GetResult(option) is not { Implicit: false } && readVariable?.Invoke(VariableOf(option)) is { Length: > 0 } text
            ? text
            : null;
}
