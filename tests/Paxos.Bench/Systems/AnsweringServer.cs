using System.Globalization;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Systems;

/// <summary>The process behind <see cref="AnswerOnly"/>, with the nodes' own settings of the web server.</summary>
internal static class AnsweringServer
{
    /// <summary>The first argument of a process that is one; the port follows.</summary>
    public const string Option = "--answer";

    /// <summary>Serves until it is killed; a line on the standard output says that it does.</summary>
    public static async Task RunAsync(string port)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRouting();
        builder.Services.AddGrpc();
        builder.Services.Configure<SocketTransportOptions>(sockets => sockets.UnsafePreferInlineScheduling = true);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.Http2.MaxStreamsPerConnection = int.MaxValue;
            kestrel.ListenLocalhost(int.Parse(port, CultureInfo.InvariantCulture), listen => listen.Protocols = HttpProtocols.Http2);
        });
        var app = builder.Build();
        app.UseRouting();
        app.MapGrpcService<Answers>();
        app.MapGet("/metrics", context => context.Response.WriteAsync(string.Create(
            CultureInfo.InvariantCulture, $"{Metrics.AllocatedBytes} {GC.GetTotalAllocatedBytes()}\n")));
        await app.StartAsync();
        Console.WriteLine("ready");
        await app.WaitForShutdownAsync();
    }

    /// <summary>The same answer to everybody.</summary>
    private sealed class Answers : KV.KVBase
    {
        private static readonly ResponseHeader Header = new() { ClusterId = 1, MemberId = 1, Revision = 1, RaftTerm = 1 };

        public override Task<PutResponse> Put(PutRequest request, ServerCallContext context) =>
            Task.FromResult(new PutResponse { Header = Header });

        public override Task<RangeResponse> Range(RangeRequest request, ServerCallContext context) =>
            Task.FromResult(new RangeResponse { Header = Header });

        public override Task<TxnResponse> Txn(TxnRequest request, ServerCallContext context) =>
            Task.FromResult(new TxnResponse { Header = Header, Succeeded = true });

        public override Task<DeleteRangeResponse> DeleteRange(DeleteRangeRequest request, ServerCallContext context) =>
            Task.FromResult(new DeleteRangeResponse { Header = Header });
    }
}
