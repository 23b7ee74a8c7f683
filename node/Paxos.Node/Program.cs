using Paxos.Node.Archiving;
using Paxos.Node.Reporting;
using Paxos.Node.Settings;
using Paxos.Node.Starting;

// Work on a socket continues on the thread that saw it become ready, instead of waking another one: no handler here blocks. The runtime has
// no other switch for this, and reads this one when the first socket is created.
Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

// To build a certificate's chain the runtime looks into the user's home, and throws if he has none, as in a chroot.
if (string.IsNullOrEmpty(Environment.GetEnvironmentVariable("HOME")))
{
    Environment.SetEnvironmentVariable("HOME", "/");
}

// The project file lets the pool begin with one thread, which is too few for a larger machine.
ThreadPool.SetMinThreads(Math.Max(1, Environment.ProcessorCount / 2), 1);

var environment = Environment.GetEnvironmentVariables()
    .Cast<System.Collections.DictionaryEntry>()
    .ToDictionary(entry => (string)entry.Key, entry => (string?)entry.Value ?? string.Empty, StringComparer.Ordinal);
if (EtcdCommand.FindArguments(args) is { } etcdArguments)
{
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

if (HealthCheck.PathFor(args) is { } path)
{
    return await HealthCheck.RunAsync(path, args, environment, Console.Out, Console.Error);
}

if (args.Contains(ArchiveDrill.Option))
{
    return ArchiveDrill.Run(args, environment, Console.Out, TimeProvider.System);
}

return NodeOptionsReader.Read(args, environment, out var mistakes) is { } options
    ? await NodeApplication.RunAsync(options)
    : NodeApplication.Refuse(mistakes);
