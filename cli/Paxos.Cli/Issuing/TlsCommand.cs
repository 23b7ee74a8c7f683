using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Issuing;

/// <summary><c>tls create|show|renew</c>: a cluster's CAs and certificates in a folder.</summary>
/// <param name="defaultNodes">The nodes of a new folder where none are named.</param>
internal sealed class TlsCommand(IReadOnlyList<string> defaultNodes)
{
    private readonly Argument<string> path = new("FOLDER") { Description = "The folder of the CAs and certificates." };

    private readonly Option<long> days = TypedOptions.Number(
        "--days",
        "Days for which new certificates are valid; never beyond their CA's expiry.",
        1,
        TlsFolder.DefaultLifetime.Days,
        TlsFolder.DefaultLifetime.Days);

    private enum AuthorityName
    {
        Nodes,
        Clients,
    }

    public Command Create(CommandBinder binder)
    {
        var showPath = new Argument<string>("PATH") { Description = "A folder written by 'tls create', or any PEM file." };
        return new("tls", "Creates, shows and renews a cluster's CAs and certificates.")
        {
            CreateCreate(binder),
            Bind(binder, new("show", "Lists certificates. The exit code is 1 if one cannot be used.") { showPath },
                (parsed, context) => Show(context, parsed.GetRequiredValue(showPath))),
            CreateRenew(binder),
        };
    }

    private static Option<string[]> ListOption(string name, string helpName, string description) =>
        new(name) { HelpName = helpName, Description = description };

    private static IEnumerable<string> Items(ParseResult parsed, Option<string[]> option) =>
        (parsed.GetValue(option) ?? []).SelectMany(list => list.Split(',', StringSplitOptions.TrimEntries)).Distinct();

    private static Command Bind(CommandBinder binder, Command command, Action<ParseResult, CommandContext> action) =>
        binder.Bind(command, (parsed, context, _) =>
        {
            TlsMaterial.RequireOpenSsl();
            action(parsed, context);
            return Task.CompletedTask;
        });

    private static TlsFolder Open(CommandContext context, string root) => root.Length == 0 || File.Exists(root)
        ? throw CommandFailure.Usage($"FOLDER must name a folder, such as orders.tls. '{root}' does not.")
        : new(root, context.Environment.Time);

    private static TlsFolder OpenExisting(CommandContext context, string root) => Open(context, root) is { Exists: true } folder
        ? folder
        : throw CommandFailure.Rejected($"'{root}' has no paxosctl CAs. To create them: paxosctl tls create {ShellWord.Quote(root)}");

    private static void Show(CommandContext context, string root)
    {
        var folder = Path.Exists(root) && !Directory.Exists(root) ? null : OpenExisting(context, root);
        var certificates = Print(context, folder?.Authorities.Select(authority => authority.TrustFile) ?? [root], folder?.Pairs ?? []);

        // Trust is the first step, and so the next one when no rotation is in progress.
        foreach (var authority in folder?.Authorities.Where(authority => authority.NextRotationStep != ReplacementStep.Trust) ?? [])
        {
            context.Printer.PrintMessage(TlsOutput.DescribeReplacement(authority));
        }

        folder?.DescribeDueAuthorities().ToList().ForEach(context.WriteWarning);
        if (certificates.Find(one => one.Problem is not null) is { } unusable)
        {
            throw CommandFailure.Rejected($"'{unusable.File}' is {unusable.Problem}. See 'paxosctl help tls renew'.");
        }
    }

    // A bundle is a PEM file of certificates, a pair is a certificate with its key, and Facts are a certificate's parsed fields.
    private static List<ShownCertificate> Print(CommandContext context, IEnumerable<string> bundles, IEnumerable<PairFiles> pairs)
    {
        var now = context.Environment.Time.GetUtcNow();
        List<ShownCertificate> certificates =
        [
            .. bundles.SelectMany(file => TlsMaterial.ReadCertificates(SecretFile.Read("The file", file))
                .Select(facts => new ShownCertificate(file, facts, PairFiles.CheckValidity(facts, now)))),
            .. pairs.Select(pair => new ShownCertificate(pair.CertificateFile, pair.Facts, pair.FindProblem(now))),
        ];
        TlsOutput.Print(context.Printer, certificates, now);
        return certificates;
    }

    private Command CreateCreate(CommandBinder binder)
    {
        var cluster = new Option<string?>("--cluster-name") { Description = "The cluster's name. [default: paxos]", HelpName = "NAME" };
        var nodes = ListOption("--node", "NAME[=ROLE,…]", "A node; repeatable. Without roles, a name such as acceptor1 implies its role, "
            + "and any other name gets all four. [default: the ten nodes of 'local up']");
        var hosts = ListOption("--host", "HOST,…", "Names and addresses by which applications reach the nodes, besides localhost.");
        var users = ListOption("--user", "NAME,…", "Users who get a client certificate, besides root.");
        var command = new Command("create", "Creates a node CA, a client CA and their certificates. A rerun adds only what is missing.")
        {
            path, cluster, nodes, hosts, users, days,
        };
        return Bind(binder, command, (parsed, context) =>
        {
            var folder = Open(context, parsed.GetRequiredValue(path));
            var isNew = folder.Cluster is null;
            var fallback = isNew ? defaultNodes : [];
            var nodeSpecs = parsed.GetValue(nodes) is [_, ..] given ? given : fallback;
            var request = new TlsRequest(
                TlsNames.ParseLabel(cluster.Name, parsed.GetValue(cluster) ?? folder.Cluster ?? TlsFolder.DefaultCluster),
                [.. nodeSpecs.SelectMany(node => node.Contains('=') ? [node] : node.Split(',')).Select(TlsNames.ParseNode)],
                [.. Items(parsed, hosts).Select(TlsNames.ParseHost)],
                [.. Items(parsed, users).Select(TlsNames.ParseUser)]);
            if (request.Nodes.CountBy(node => node.Name).FirstOrDefault(name => name.Value > 1).Key is { } duplicate)
            {
                throw CommandFailure.Usage($"--node {duplicate} is given twice. List its roles in one: --node {duplicate}=ROLE,ROLE");
            }

            var issued = folder.Ensure(request with { Lifetime = TimeSpan.FromDays(parsed.GetValue(days)) });
            Print(context, isNew ? folder.Authorities.Select(authority => authority.TrustFile) : [], issued);
            var summary = issued.Count == 0
                ? "The folder is up to date; no certificate was issued."
                : "All other certificates stay as they are.";
            context.Printer.PrintMessage(isNew ? TlsOutput.DescribeUse(folder, request.Hosts) : summary);
        });
    }

    private Command CreateRenew(CommandBinder binder)
    {
        var nodes = ListOption("--node", "NAME,…", "Renews only the certificates of these nodes.");
        var users = ListOption("--user", "NAME,…", "Renews only the certificates of these users.");
        var due = new Option<bool>("--due") { Description = "Renews only certificates in their last third that their CA outlasts." };
        var ca = TypedOptions.OptionalChoice<AuthorityName>(
            "--ca", [], "nodes|clients", "The CA to replace. Run the command three times: with --step trust, then issue, then drop.");
        var step = TypedOptions.OptionalChoice<ReplacementStep>(
            "--step", [], "trust|issue|drop", "trust adds a new CA; issue reissues the certificates from it; drop removes the old CA.");
        var command = new Command("renew", "Issues certificates again with new keys, or replaces a CA. Nodes need no restart.")
        {
            path, nodes, users, due, ca, step, days,
        };
        return Bind(binder, command, (parsed, context) =>
        {
            var folder = OpenExisting(context, parsed.GetRequiredValue(path));
            var lifetime = TimeSpan.FromDays(parsed.GetValue(days));
            PairFiles[] selected = [.. Items(parsed, nodes).Select(folder.Node), .. Items(parsed, users).Select(folder.User)];
            if (parsed.GetValue(ca) is null && parsed.GetValue(step) is null)
            {
                Renew(context, folder, selected, parsed.GetValue(due), lifetime);
                return;
            }

            var authority = parsed.GetValue(ca) == AuthorityName.Clients ? folder.ClientsAuthority : folder.NodesAuthority;
            if (parsed.GetValue(ca) is null || parsed.GetValue(step) is not { } next || selected.Length > 0 || parsed.GetValue(due))
            {
                throw CommandFailure.Usage(
                    "--ca and --step go together, without --node, --user and --due, as in: "
                    + authority.CommandFor(authority.NextRotationStep));
            }

            folder.Replace(authority, next, lifetime);
            Print(context, [authority.TrustFile], folder.Pairs.Where(pair => next == ReplacementStep.Issue && pair.Authority == authority));
            context.Printer.PrintMessage(TlsOutput.DescribeReplacement(authority));
        });
    }

    private static void Renew(CommandContext context, TlsFolder folder, PairFiles[] selected, bool onlyDue, TimeSpan lifetime)
    {
        if (selected.Except(folder.Pairs).FirstOrDefault() is { } unknown)
        {
            throw CommandFailure.Usage($"'{unknown.CertificateFile}' is not a certificate in the folder. 'paxosctl tls create' adds one.");
        }

        PairFiles[] pairs = [.. (selected.Length > 0 ? selected : folder.Pairs).Where(pair => !onlyDue || folder.NeedsRenewal(pair))];
        folder.Renew(pairs, lifetime);
        Print(context, [], pairs);
        context.Printer.PrintMessage(pairs.Length == 0 ? "No certificate needs a renewal."
            : "Copy each certificate with its key to where it is used; nodes reload them within 10 s. The old ones stay valid.");
        folder.DescribeDueAuthorities().ToList().ForEach(context.WriteWarning);
    }
}
