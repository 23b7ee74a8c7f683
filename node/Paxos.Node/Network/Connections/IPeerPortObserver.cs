namespace Paxos.Node.Network.Connections;

/// <summary>Is notified of each connection to the peer port, before its handshake.</summary>
internal interface IPeerPortObserver
{
    public void OnConnection();
}
