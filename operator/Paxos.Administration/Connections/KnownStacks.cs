using System.Globalization;
using System.Net.Sockets;
using Paxos.Administration.Security;
using Paxos.Administration.Tls;
using Paxos.Api.Network;

namespace Paxos.Administration.Connections;

/// <summary>
/// The TLS folders of the Swarm stacks that this user has deployed or generated, with their published client ports. The list holds no
/// secret, and is only a hint: a stack is removed without paxosctl, and another server may then have its ports.
/// </summary>
/// <remarks>A line has the ports, a space and the folder. build/in-docker.sh reads it too.</remarks>
public sealed class KnownStacks(Func<string, string?> readVariable)
{
    /// <summary>Each folder with the same ports costs a handshake.</summary>
    private const int StacksMax = 8;

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(2);

    private readonly string? file = SavedConnection.FindRoot(readVariable) is { } root ? Path.Combine(root, ".stacks") : null;

    /// <summary>Root's files of the folder whose CA has signed the server's certificate. The question shows no credentials.</summary>
    public static async Task<ConnectionFiles?> FindFilesAsync(
        IReadOnlyList<string> folders, IReadOnlyList<Endpoint> endpoints, CancellationToken cancellationToken)
    {
        foreach (var files in folders.Select(folder => new TlsFolder(folder, TimeProvider.System).FilesOfRoot))
        {
            var settings = new ClientSettings(new(SecretFile.Read("The CA", files.Authority!)));
            var attempts = endpoints.Select(endpoint => new Hedging.Attempt<bool>(
                token => ProbeAsync(endpoint with { Settings = settings }, token),
                token => Task.Delay(SocketDialler.AttemptDelay, token)));
            try
            {
                await Hedging.FirstResultAsync([.. attempts], cancellationToken);
                return files;
            }
            catch (Exception exception) when (exception is IOException or SocketException)
            {
                // Another server has the ports, or none.
            }
        }

        return null;
    }

    /// <summary>The folders of stacks that may be at these endpoints, newest first.</summary>
    public IReadOnlyList<string> ListFolders(IReadOnlyList<Endpoint> endpoints) =>
        !endpoints.All(endpoint => endpoint is { IsLoopback: true, Scheme: not "http" }) ? [] :
        [
            .. from stack in Read()
               where endpoints.Any(endpoint => stack.Ports.Split(',').Contains(endpoint.Port.ToString(CultureInfo.InvariantCulture)))
               select stack.Folder,
        ];

    /// <summary>Does nothing for a user without a home folder that can be written, who then needs <c>--tls-folder</c>.</summary>
    public void Add(string folder, IReadOnlyList<int> ports)
    {
        if (file is null || ports.Count == 0 || folder.Contains('\n'))
        {
            return;
        }

        try
        {
            var stacks = Read().Where(stack => stack.Folder != folder).Prepend((Ports: string.Join(',', ports), Folder: folder));
            SecretFile.WriteAll((file, string.Concat(stacks.Take(StacksMax).Select(stack => $"{stack.Ports} {stack.Folder}\n"))));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The deployment prints a command with that option instead.
        }
    }

    private static async Task<bool> ProbeAsync(Endpoint endpoint, CancellationToken cancellationToken)
    {
        using var channel = new EndpointChannel(endpoint, ProbeTimeout);
        try
        {
            await channel.ProbeAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // A slow server counts as the stack. If it is another, the command's own handshake fails.
        }

        return true;
    }

    // Without those whose folder is gone.
    private List<(string Ports, string Folder)> Read()
    {
        try
        {
            return
            [
                .. from line in File.Exists(file) ? File.ReadLines(file).Take(StacksMax) : []
                   let words = line.Split(' ', 2)
                   where words is [_, ['/', ..] folder] && File.Exists(new AuthorityFiles(folder, "clients").TrustFile)
                   select (words[0], words[1]),
            ];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
