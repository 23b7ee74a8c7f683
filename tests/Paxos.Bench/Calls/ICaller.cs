namespace Paxos.Bench.Calls;

/// <summary>Makes one <see cref="TimedCall"/> at one member, as often as it is asked. A failure throws, and so ends the run.</summary>
internal interface ICaller : IDisposable
{
    public Task CallAsync();
}
