using System.CommandLine;

namespace Paxos.Node.Settings;

/// <summary>Settings from the command line.</summary>
internal sealed class CommandLineSettings
{
    private readonly List<(Setting Setting, Option<string[]> Option)> options;
    private readonly RootCommand root;

    /// <summary>Builds the parser, with one option for each setting.</summary>
    public CommandLineSettings()
    {
        options = [.. SettingTable.All.Select(setting => (setting, new Option<string[]>(setting.OptionName)
        {
            Arity = setting.IsSwitch ? ArgumentArity.ZeroOrMore : ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = false,
        }))];

        // Without System.CommandLine's own options: help and errors are written from the table.
        root = new RootCommand();
        root.Options.Clear();
        root.Directives.Clear();
        options.ForEach(pair => root.Options.Add(pair.Option));
    }

    public IReadOnlyList<SettingValue> Read(IReadOnlyList<string> arguments, SettingErrors errors)
    {
        var result = root.Parse(arguments, new ParserConfiguration { ResponseFileTokenReplacer = null });
        var unknown = result.UnmatchedTokens.Where(token => token.StartsWith('-')).ToList();

        // A token after an unknown option is probably its value, so it is not reported.
        foreach (var token in unknown.Count > 0 ? unknown : result.UnmatchedTokens)
        {
            errors.AddUnknown("argument", token, SettingTable.All.Select(setting => setting.OptionName), "command line");
        }

        var values = new List<SettingValue>();
        foreach (var (setting, option) in options)
        {
            if (result.GetResult(option) is { } parsed)
            {
                string[] texts = [.. parsed.Tokens.Select(token => token.Value)];
                Add(setting, setting.IsSwitch && texts.Length == 0 ? ["true"] : texts, values, errors);
            }
        }

        return values;
    }

    private static void Add(Setting setting, string[] texts, List<SettingValue> values, SettingErrors errors)
    {
        if (texts.Length == 0)
        {
            errors.Add($"{setting.OptionName} needs a value: {setting.Rule.Requirement} (command line).");
        }
        else if (texts.Length > 1 && !setting.IsList)
        {
            errors.Add($"{setting.OptionName} must be given once. It is given as {string.Join(" and ", texts)} (command line).");
        }
        else
        {
            values.Add(SettingValue.Parse(setting, texts, "command line"));
        }
    }
}
