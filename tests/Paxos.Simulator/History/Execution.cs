using Paxos.Consensus.Log;

namespace Paxos.Simulator.History;

/// <summary>A command that the chosen log executes.</summary>
/// <param name="Key">Its session and sequence.</param>
/// <param name="Bytes">Its operation.</param>
/// <param name="Time">Cluster time there, in milliseconds.</param>
internal sealed record Execution(CommandKey Key, ReadOnlyMemory<byte> Bytes, long Time);
