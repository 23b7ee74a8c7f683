using System.CommandLine;
using Grpc.Core;
using Paxos.Administration.Failures;
using Paxos.Api.Network;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Etcdctl;

/// <summary><c>lease keep-alive</c>, and the single renewal that other commands use.</summary>
internal static class LeaseKeepAlive
{
    /// <summary>A lease is renewed when two thirds of its time are left, so that one renewal may fail.</summary>
    public const int RenewalsPerTimeToLive = 3;

    public static Command Create(CommandBinder binder)
    {
        var id = LeaseId.Argument();
        var once = new Option<bool>("--once") { Description = "Renews the lease once and exits." };
        return binder.Bind(
            new EtcdctlCommand("keep-alive", "Renews a lease until Ctrl-C.") { id, once },
            async (parsed, context, printer, cancellationToken) =>
            {
                var lease = LeaseId.Parse(
                    parsed.GetValue(id) ?? throw EtcdctlFailure.BadArguments("lease keep-alive command needs lease ID as argument"));
                try
                {
                    await KeepAliveAsync(context, printer, lease, parsed.GetValue(once), cancellationToken);
                }
                catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
                {
                    // Ctrl-C is the normal end.
                }
            });
    }

    /// <summary>Renews a lease once.</summary>
    /// <returns>The remaining time to live; 0 if the lease has expired.</returns>
    public static Task<LeaseKeepAliveResponse> RenewAsync(CommandContext context, long lease, CancellationToken cancellationToken) =>
        context.QueryAsync((channel, options) => RenewAsync(channel.Etcd.Leases, lease, options), cancellationToken);

    private static async Task KeepAliveAsync(
        CommandContext context, EtcdctlPrinter printer, long lease, bool once, CancellationToken cancellationToken)
    {
        var expiresAt = DateTime.MinValue;
        while (true)
        {
            LeaseKeepAliveResponse response;
            try
            {
                response = await RenewAsync(context, lease, cancellationToken);
            }
            catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable && DateTime.UtcNow < expiresAt)
            {
                // The lease still has time left, within which the cluster usually elects a leader.
                context.WriteWarning($"{failure.Message} Still trying.");
                await Task.Delay(CommandContext.PauseAfterFailure, cancellationToken);
                continue;
            }

            if (response.TTL <= 0 && once)
            {
                throw new EtcdctlFailure(EtcdctlExitCode.BadConnection, "etcdserver: requested lease not found");
            }

            if (response.TTL <= 0)
            {
                printer.Output.WriteLine($"lease {LeaseId.Format(lease)} expired or revoked.");
                return;
            }

            Print(printer, response);
            if (once)
            {
                return;
            }

            expiresAt = DateTime.UtcNow + TimeSpan.FromSeconds(response.TTL);
            await Task.Delay(TimeSpan.FromSeconds((double)response.TTL / RenewalsPerTimeToLive), cancellationToken);
        }
    }

    // Each renewal opens a stream of its own: renewals are rare, and each may use another endpoint.
    private static async Task<LeaseKeepAliveResponse> RenewAsync(Lease.LeaseClient leases, long lease, CallOptions options)
    {
        using var call = leases.LeaseKeepAlive(options);
        await call.RequestStream.TryWriteAsync(new LeaseKeepAliveRequest { ID = lease });
        return await call.ResponseStream.MoveNext(CancellationToken.None)
            ? call.ResponseStream.Current
            : throw new RpcException(new Status(StatusCode.Unavailable, "the stream ended without a response"));
    }

    private static void Print(EtcdctlPrinter printer, LeaseKeepAliveResponse response) => LeaseCommand.PrintFlat(
        printer,
        response.Header,
        [("ID", response.ID), ("TTL", response.TTL)],
        () => printer.Output.WriteLine($"lease {LeaseId.Format(response.ID)} keepalived with TTL({response.TTL})"),
        fields => fields.AddLease(response.Header, response.ID, response.TTL));
}
