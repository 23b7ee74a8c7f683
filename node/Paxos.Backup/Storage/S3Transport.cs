using System.Net.Security;
using Amazon;
using Amazon.Runtime;
using Paxos.Api.Network;

namespace Paxos.Backup.Storage;

/// <summary>
/// HTTP for the S3 library, which parses a response with blocking reads on whichever thread completed the request. In a node that would be
/// a socket thread, which then waits for bytes that only it can receive. So the library gets whole responses, on a thread of their own.
/// </summary>
/// <param name="connectTimeout">An attempt to connect outlives the request that began it, so it needs a limit of its own.</param>
internal sealed class S3Transport(TimeSpan connectTimeout, SslClientAuthenticationOptions trust) : HttpClientFactory, IDisposable
{
    /// <summary>The size limit of a listing or error response. A page of 1,000 keys of maximum length is under 2 MiB.</summary>
    private const int DocumentBytesMax = 8 << 20;

    private const string DefaultRegion = "us-east-1";

    private readonly HttpClient client = new(new BufferingHandler(connectTimeout, trust)) { Timeout = Timeout.InfiniteTimeSpan };

    /// <summary>Configures an SDK client to use this transport.</summary>
    /// <param name="endpoint">Null for the default AWS endpoint.</param>
    public void Configure(ClientConfig config, string? endpoint, string? region)
    {
        config.HttpClientFactory = this;
        config.MaxErrorRetry = 2;
        config.RegionEndpoint = RegionEndpoint.GetBySystemName(region ?? DefaultRegion);
        if (endpoint is not null)
        {
            config.ServiceURL = endpoint;
            config.AuthenticationRegion = region ?? DefaultRegion;
        }
    }

    public override HttpClient CreateHttpClient(IClientConfig clientConfig) => client;

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

    public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;

    public void Dispose() => client.Dispose();

    private sealed class BufferingHandler(TimeSpan timeout, SslClientAuthenticationOptions tls) : DelegatingHandler(new SocketsHttpHandler
    {
        // The library follows redirects itself, because each needs a new signature.
        AllowAutoRedirect = false,
        UseCookies = false,
        ConnectTimeout = timeout,
        ConnectCallback = SocketDialler.ConnectAsync,
        SslOptions = tls,
    })
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            ReceiveAsync(request, cancellationToken)
                .ContinueWith(received => received, CancellationToken.None, TaskContinuationOptions.LongRunning, TaskScheduler.Default)
                .Unwrap();

        // The SDK does not parse the body of a downloaded object, so buffering it would only double its memory.
        private static bool IsObjectDownload(HttpRequestMessage request, HttpResponseMessage response) =>
            response.IsSuccessStatusCode && request.Method == HttpMethod.Get && request.RequestUri!.Query.Length == 0;

        private async Task<HttpResponseMessage> ReceiveAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            try
            {
                // An ETag is opaque, but the SDK takes it for the content's MD5. Every archive object contains its own checksum.
                response.Headers.Remove("ETag");
                if (!IsObjectDownload(request, response))
                {
                    await response.Content.LoadIntoBufferAsync(DocumentBytesMax, cancellationToken);
                }

                return response;
            }
            catch
            {
                response.Dispose();
                throw;
            }
        }
    }
}
