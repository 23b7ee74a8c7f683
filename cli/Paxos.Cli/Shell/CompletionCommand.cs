using System.CommandLine;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Shell;

/// <summary><c>completion bash|zsh|fish</c>. The scripts have no command list: they call <see cref="WordCompleter"/> on each Tab.</summary>
internal static class CompletionCommand
{
    public static Command Create(CommandBinder binder) => new("completion", "Prints a script for shell completion.")
    {
        ForShell(binder, "bash", "In ~/.bashrc: source <(paxosctl completion bash)"),
        ForShell(binder, "zsh", "In ~/.zshrc, after compinit: source <(paxosctl completion zsh)"),
        ForShell(binder, "fish", "In ~/.config/fish/config.fish: paxosctl completion fish | source"),
    };

    private static Command ForShell(CommandBinder binder, string shell, string usage) =>
        binder.Bind(new Command(shell, $"Prints the script for {shell}. {usage}"), async (_, context, cancellationToken) =>
        {
            using var script = new StreamReader(typeof(CompletionCommand).Assembly.GetManifestResourceStream($"completion.{shell}")!);
            await context.Environment.Output.WriteAsync(await script.ReadToEndAsync(cancellationToken));
        });
}
