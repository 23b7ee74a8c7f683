namespace Paxos.Simulator.Faults;

/// <summary>Faults that kill nothing and last until they are healed. Each method returns what it did, for the trace.</summary>
internal sealed class GrayFaults(World world)
{
    // TCP's shortest retransmission timeout, which doubles with each further loss.
    private const long RetransmissionMilliseconds = 200;
    private const double Loss = 0.35;

    private bool isHealed;

    /// <summary>Cuts a link in one direction or both. Now and then its connections are closed too.</summary>
    public string Cut(SimulatedProcess one, SimulatedProcess other)
    {
        var directions = world.Random.Next(1, 3);
        world.Network.Cut(one.Index, other.Index, directions != 1);
        world.Network.Cut(other.Index, one.Index, directions != 2);
        if (world.Random.Chance(0.5))
        {
            world.LoseLink(one, other.Name, world.Random.Next(0, 5_000));
            world.LoseLink(other, one.Name, world.Random.Next(0, 5_000));
        }

        return $"cut from {one.Name} to {other.Name}: {directions != 1}; back: {directions != 2}";
    }

    /// <summary>Lets a process stutter, or lose packets on all its links.</summary>
    public string Sicken(SimulatedProcess process)
    {
        if (world.Random.Chance(0.6))
        {
            var pause = world.Random.Next(350, world.Random.Chance(0.5) ? 700 : 3_000);
            Stutter(process, pause, growth: world.Random.Chance(0.5) ? 0 : pause / 2);
            return $"{process.Name} stutters for {pause} ms or more at a time";
        }

        foreach (var other in world.Processes.Where(other => other != process))
        {
            LosePackets(process.Index, other.Index);
            LosePackets(other.Index, process.Index);
        }

        return $"{process.Name} loses packets";
    }

    public void Heal()
    {
        isHealed = true;
        world.Network.Heal();
    }

    private void Stutter(SimulatedProcess process, long pause, long growth)
    {
        if (!isHealed)
        {
            process.Pause(pause);
            world.Agenda.After(pause + world.Random.Next(50, 400), () => Stutter(process, Math.Min(pause + growth, 3_000), growth));
        }
    }

    // On a connection, a lost packet holds up all later ones.
    private void LosePackets(int from, int to)
    {
        if (isHealed)
        {
            return;
        }

        var delay = RetransmissionMilliseconds + world.Options.HeartbeatMilliseconds;
        for (var doublings = 1; doublings <= 3 && world.Random.Chance(Loss); doublings++)
        {
            delay += RetransmissionMilliseconds << doublings;
        }

        world.Network.Clog(from, to, delay);
        world.Agenda.After(delay + world.Random.Next(0, 400), () => LosePackets(from, to));
    }
}
