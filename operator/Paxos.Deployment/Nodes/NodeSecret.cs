namespace Paxos.Deployment.Nodes;

/// <summary>A secret that the user provides, and that a node reads as a file.</summary>
/// <param name="Setting">The node setting that receives the secret's file path.</param>
/// <param name="Entry">The key to read from a Kubernetes Secret; null for all keys.</param>
public sealed record NodeSecret(string Setting, string Name, string? Entry);
