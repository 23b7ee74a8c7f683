using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Nodes;

/// <summary>
/// Lets the roles of a process ask its acceptor for a confirmation without a message (rule R2). They run one at a time, so the answer holds
/// for the moment of the question.
/// </summary>
public sealed class LocalAcceptor
{
    private Func<Confirmation?>? acceptor;

    internal void Register(Func<Confirmation?> confirm) => acceptor = confirm;

    /// <summary>Null if the process has no acceptor, or one that may not vote.</summary>
    internal Confirmation? Confirm() => acceptor?.Invoke();
}
