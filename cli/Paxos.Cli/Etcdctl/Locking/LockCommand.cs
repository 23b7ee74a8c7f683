using System.CommandLine;
using Google.Protobuf;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl.Locking;

/// <summary><c>lock</c>: holds a distributed lock, as in etcdctl.</summary>
internal static class LockCommand
{
    public static Command Create(CommandBinder binder)
    {
        var name = Operand.Create("NAME", "The lock.");
        var words = new Argument<string[]>("COMMAND")
        {
            Description = "A command to run under the lock; gets ETCD_LOCK_KEY and ETCD_LOCK_REV. Put '--' before it if it has options.",
        };
        var ttl = TypedOptions.Number(
            "--ttl", "Seconds until a dead holder's lock is released; 0 means 60.", 0, int.MaxValue, fallback: 10);
        var definition = new EtcdctlCommand("lock", "Waits for a lock, and holds it until Ctrl-C or while a command runs.", showsKeys: true)
        {
            name, words, ttl,
        };
        return binder.Bind(definition, (parsed, context, printer, cancellationToken) =>
        {
            var contender = new Contender(
                context,
                parsed.GetValue(name)
                    ?? throw EtcdctlFailure.BadArguments("lock takes a lock name argument and an optional command to execute"),
                parsed.GetValue(ttl) is > 0 and var seconds ? seconds : Contender.DefaultLeaseSeconds);
            if (parsed.GetValue(words) is not { Length: > 0 } commandLine)
            {
                return contender.HoldUntilInterruptedAsync(ByteString.Empty, printer, cancellationToken);
            }

            var command = new ChildCommand(context, commandLine);
            return contender.HoldAsync(
                ByteString.Empty, (lockKey, lockLost) => RunAsync(command, lockKey, lockLost, cancellationToken), cancellationToken);
        });
    }

    private static async Task RunAsync(
        ChildCommand command, RangeResponse lockKey, CancellationToken lockLost, CancellationToken cancellationToken)
    {
        var exitCode = await command.RunAsync(
            [("ETCD_LOCK_KEY", lockKey.Kvs[0].Key.ToStringUtf8()), ("ETCD_LOCK_REV", $"{lockKey.Header.Revision}")],
            lockLost, cancellationToken);
        lockLost.ThrowIfCancellationRequested();
        if (exitCode != 0)
        {
            throw new EtcdctlFailure(exitCode, $"exit status {exitCode}");
        }
    }
}
