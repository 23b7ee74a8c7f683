namespace Paxos.Operator.Tests.Planning.Fields;

/// <summary>The identity of a field manager.</summary>
/// <param name="Name">The field manager.</param>
/// <param name="Operation"><c>Apply</c> or <c>Update</c>.</param>
/// <param name="Subresource">The subresource that is written through; empty for none.</param>
internal sealed record Manager(string Name, string Operation, string Subresource);
