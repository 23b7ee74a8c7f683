using Google.Protobuf;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>A server to which requests are put one after another.</summary>
internal interface IEtcdEndpoint
{
    /// <summary>Sends a request and waits for the response.</summary>
    /// <param name="request">Any message that a call of KV or Lease takes.</param>
    public Task<Answer> SendAsync(IMessage request);
}
