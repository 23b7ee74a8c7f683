using Paxos.Api.Threading;
using Paxos.Node.Backup.Archiving;
using Paxos.Node.Hosting;
using Paxos.Node.Settings;

// Work on a socket continues on the thread that saw it become ready, instead of waking another one. That holds for the sockets of libraries
// too, so none may block there; see docs/internals/architecture.md. The runtime reads this switch when the first socket is created.
Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

// To build a certificate's chain the runtime looks into the user's home, and throws if there is none, as in a chroot.
if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable("HOME")))
{
    Environment.SetEnvironmentVariable("HOME", "/");
}

WorkerThreads.Configure();

var environment = Environment.GetEnvironmentVariables()
    .Cast<System.Collections.DictionaryEntry>()
    .ToDictionary(entry => (string)entry.Key, entry => (string?)entry.Value ?? string.Empty, StringComparer.Ordinal);

// Started as 'paxos-node etcd' or through a link named etcd, the node takes etcd's flags. YoungGeneration.Resize sizes the garbage
// collector's generation 0, for which it may re-execute the process.
if (EtcdCommand.FindArguments(args) is { } etcdArguments)
{
    YoungGeneration.Resize();
    return await EtcdCommand.RunAsync(etcdArguments, environment);
}

if (args.Contains("--help") || args.Contains("-h"))
{
    Console.Write(HelpText.Write());
    return NodeExitCode.Done;
}

if (args.Contains("--version"))
{
    Console.WriteLine(ProgramVersion.Text);
    return NodeExitCode.Done;
}

if (args is [StdioTunnel.Option, .. var address])
{
    return await StdioTunnel.RunAsync(string.Join(' ', address));
}

if (HealthCheck.PathFor(args) is { } path)
{
    HealthCheck.SkipSystemTrustStore();
    return await HealthCheck.RunAsync(path, args, environment, Console.Out, Console.Error);
}

if (args.Contains(ArchiveVerification.Option))
{
    return ArchiveVerification.Run(args, environment, Console.Out, TimeProvider.System);
}

YoungGeneration.Resize();
return NodeOptionsReader.Read(args, environment, out var errors) is { } options
    ? await NodeApplication.RunAsync(options)
    : NodeApplication.Refuse(errors);
