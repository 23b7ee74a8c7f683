using System.CommandLine;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Users;

/// <summary>The context of one auth, user or role command, with helpers to call etcd's Auth service and print the response.</summary>
internal sealed record AuthCalls(ParseResult Parsed, CommandContext Context, EtcdctlPrinter Printer, CancellationToken CancellationToken)
{
    public delegate AsyncUnaryCall<TResponse> Call<TResponse>(Auth.AuthClient auth, CallOptions options);

    /// <summary>The value of an argument that must be given.</summary>
    public string this[Argument<string?> argument] => Parsed.GetValue(argument)
        ?? throw EtcdctlFailure.BadArguments($"{Parsed.CommandResult.Command.Name} command requires {argument.Name} as its argument");

    public static Command Bind(CommandBinder binder, EtcdctlCommand command, Func<AuthCalls, Task> action) =>
        binder.Bind(command, (parsed, context, printer, cancellationToken) =>
        {
            printer.Reject(OutputFormat.Table);
            return action(new(parsed, context, printer, cancellationToken));
        });

    public Task<TResponse> SendAsync<TResponse>(Effect effect, Call<TResponse> call) =>
        Context.CallAsync(effect, (channel, options) => call(channel.Etcd.Auth, options), CancellationToken);

    /// <summary>Makes a change whose response has only a header, and prints it.</summary>
    public async Task ChangeAsync<TResponse>(string successMessage, Call<TResponse> call)
        where TResponse : IMessage => Print(await SendAsync(Effect.Changes, call), [successMessage], _ => { });

    /// <param name="lines">The lines for the <c>simple</c> output format, with keys decoded by <see cref="ByteText"/>.</param>
    /// <param name="addFields">Adds the fields after the header.</param>
    public void Print(IMessage response, IEnumerable<string> lines, Action<FieldsText> addFields) => Printer.Print(
        response,
        () => lines.ToList().ForEach(line => Printer.WriteRaw(ByteText.Encode(line).Span)),
        fields =>
        {
            fields.AddHeader((ResponseHeader?)response.Descriptor.Fields[1].Accessor.GetValue(response));
            addFields(fields);
        });

    /// <summary>Prints a response whose only field is a list of names.</summary>
    public void PrintNames(IMessage response, string field, IReadOnlyList<string> names, IEnumerable<string>? lines = null)
    {
        var quoted = names.Select(name => GoText.Quote(ByteText.Encode(name).Span));
        Print(response, lines ?? names, _ => Printer.WriteLine(string.Join(' ', quoted.Prepend($"\"{field}\" :"))));
    }
}
