using System.CommandLine;
using System.Globalization;
using static Paxos.Testing.GeneratedPage;

namespace Paxos.Node.Tests.Manual;

/// <summary>The reference of the commands. What several of them take with the same meaning is explained once.</summary>
internal sealed class CommandReference(Command root)
{
    // A name can have several meanings. Only the most frequent is shared, so that the name alone identifies it.
    private readonly List<Parameter> shared =
    [
        .. from parameter in Descendants(root).SelectMany(Parameters)
           group parameter by parameter.Name into namesakes
           let commonest = namesakes.GroupBy(one => one).MaxBy(same => same.Count())
           where commonest.Count() > 1
           select commonest.Key,
    ];

    public string Write() => string.Concat(
        $"\n## Options of all commands\n{List(Parameters(root).Select(one => one.Item))}",
        "\n## Shared arguments and options\n",
        List(shared.OrderBy(one => one.Name, StringComparer.Ordinal).Select(one => one.Item)),
        string.Concat(Verbs(root).Select(Section)));

    private static IEnumerable<Command> Verbs(Command parent) =>
        parent.Subcommands.Where(verb => !verb.Hidden).OrderBy(verb => verb.Name, StringComparer.Ordinal);

    private static IEnumerable<Command> Descendants(Command parent) => Verbs(parent).SelectMany(verb => Descendants(verb).Prepend(verb));

    private static IEnumerable<Parameter> Arguments(Command command) =>
        from argument in command.Arguments
        where !argument.Hidden
        let name = argument.HelpName ?? argument.Name
        select new Parameter(name, name, argument.Description ?? "");

    private static IEnumerable<Parameter> Options(Command command) =>
        from option in command.Options
        where !option.Hidden
        let names = string.Join(", ", option.Aliases.Append(option.Name).OrderBy(name => name.Length))
        select new Parameter(option.Name, $"{names} {option.HelpName}".TrimEnd(), option.Description + Default(option));

    private static IEnumerable<Parameter> Parameters(Command command) => Arguments(command).Concat(Options(command));

    private static string Default(Option option)
    {
        if (option.Required)
        {
            return " Required.";
        }

        if (option.HasDefaultValue && option.GetDefaultValue() is (string { Length: > 0 } or long or int or true) and var value)
        {
            return string.Create(CultureInfo.InvariantCulture, $" Default: `{value}`.");
        }

        return "";
    }

    private static string Usage(string path, Command verb) => Code(string.Join(' ', [path, .. Arguments(verb).Select(one => one.Name)]));

    private string Section(Command verb)
    {
        var usage = Arguments(verb).Any() ? $"{Usage(verb.Name, verb)}: " : "";
        return $"\n## paxosctl {verb.Name}\n{usage}{Summary(verb)}\n{List(Items(verb, verb.Name))}";
    }

    private string Summary(Command verb)
    {
        var aliases = verb.Aliases.Count == 0 ? "" : $" Also called {string.Join(", ", verb.Aliases.Select(Code))}.";
        var names = string.Join(", ", Options(verb).Where(shared.Contains).Select(one => Code(one.Name)));
        return verb.Description + aliases + (names.Length == 0 ? "" : $" Takes {names}.");
    }

    private IEnumerable<string> Items(Command command, string path)
    {
        var subcommands =
            from verb in Verbs(command)
            let name = $"{path} {verb.Name}"
            select $"**{Usage(name, verb)}**: {Summary(verb)}{string.Concat(Items(verb, name).Select(item => $"\n  - {item}"))}";
        return Parameters(command).Except(shared).Select(one => one.Item).Concat(subcommands);
    }

    private sealed record Parameter(string Name, string Usage, string Meaning)
    {
        public string Item => $"{Code(Usage)}: {Meaning}";
    }
}
