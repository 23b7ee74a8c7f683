namespace Paxos.Node.Network.Connections;

/// <summary>
/// Is notified of each connection to the peer port, before its TLS handshake. A node that started with an empty folder uses this to wait
/// longer before it serves, because the caller may turn out to be a member of its previous cluster.
/// </summary>
internal interface IPeerPortObserver
{
    public void OnConnection();
}
