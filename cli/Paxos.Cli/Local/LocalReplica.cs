using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Security;
using Paxos.Cli.Commands;
using Paxos.Deployment;
using Paxos.Deployment.Yaml;

namespace Paxos.Cli.Local;

/// <summary>The options of <c>local up</c> for replicating another cluster. Their names and variables match the node's settings.</summary>
internal sealed class LocalReplica
{
    private const string NoSource = "none";
    private const string Source = "replicaOf";
    private const string CertFile = "replicaCertFile";
    private const string KeyFile = "replicaKeyFile";
    private const string User = "replicaUser";
    private const string PasswordFile = "replicaPasswordFile";

    private readonly OrderedDictionary<string, Option<string?>> options = [];

    public LocalReplica(Command upCommand)
    {
        Add(Source, "of", "URL,…", "Makes a new cluster a replica of this etcd or cluster. Later starts keep the --replica options, "
            + "until you pass others, --replica-of none or --fresh.");
        Add("replicaCaFile", "ca-file", "FILE", "The CAs of the source's certificates.");
        Add(CertFile, "cert-file", "FILE", "The client certificate for the source.");
        Add(KeyFile, "key-file", "FILE", "The key of that certificate.");
        Add(User, "user", "NAME", "The user at the source, with the role root; default: root.");
        Add(PasswordFile, "password-file", "FILE", "A file with that user's password.");

        void Add(string setting, string name, string helpName, string description)
        {
            var option = new Option<string?>($"--replica-{name}") { HelpName = helpName };
            option.Description = $"{description} [{ArchiveFileOptions.VariableOf(option)}]";
            options.Add(setting, option);
            upCommand.Add(option);
        }
    }

    /// <summary>Checks the options, and returns them as settings in YAML; null if none is given.</summary>
    public string? Read(ParseResult parsed, Func<string, string?> readVariable)
    {
        var settings = new JsonObject();
        foreach (var (setting, option) in options)
        {
            var value = parsed.GetValue(option) ?? readVariable(ArchiveFileOptions.VariableOf(option));
            if (setting == Source && value == NoSource)
            {
                return "";
            }

            if (value is { Length: > 0 })
            {
                settings[setting] = ToNode(setting, value);
            }
        }

        foreach (var (given, needed) in options.Keys.Select(it => (it, Source)).Concat(
            [(CertFile, KeyFile), (KeyFile, CertFile), (User, PasswordFile)]))
        {
            if (settings.ContainsKey(given) && !settings.ContainsKey(needed))
            {
                throw CommandFailure.Usage($"{options[given].Name} needs {options[needed].Name} as well.");
            }
        }

        return settings.Count == 0 ? null : YamlWriter.Write(settings);
    }

    private JsonNode ToNode(string setting, string value)
    {
        switch (setting)
        {
            case Source:
                return ClientUrls.Parse(options[setting].Name, value).ToJsonArray();
            case User:
                return value;
            default:
                // A file that cannot be read must fail here, before --fresh deletes anything.
                SecretFile.Read(options[setting].Name, value);
                return Path.GetFullPath(value);
        }
    }
}
