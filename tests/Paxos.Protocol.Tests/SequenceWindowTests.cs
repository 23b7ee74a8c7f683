using Paxos.Serving.Sessions;

namespace Paxos.Protocol.Tests;

public sealed class SequenceWindowTests
{
    [Fact]
    public void Values_are_enumerated_by_number_whatever_the_order_of_changes()
    {
        var window = Window(5, 7, 3, 4);
        Assert.True(window.Remove(5, out _));
        Assert.True(window.TryAdd(6, "6"));

        Assert.Equal([3UL, 4UL, 6UL, 7UL], window.Select(entry => entry.Key));
        Assert.Equal(["3", "4", "6", "7"], window.Select(entry => entry.Value));
    }

    [Fact]
    public void The_lowest_number_skips_removed_ones()
    {
        var window = Window(1, 2, 3, 9);

        window.Remove(2, out _);
        Assert.Equal(1UL, window.Lowest);
        window.Remove(1, out _);
        Assert.Equal(3UL, window.Lowest);
        window.Remove(3, out _);
        Assert.Equal(9UL, window.Lowest);
    }

    [Fact]
    public void An_emptied_window_can_start_again_at_any_number()
    {
        var window = Window(8);
        window.Remove(8, out _);

        Assert.Empty(window);
        window.TryAdd(2, "2");
        Assert.Equal(2UL, window.Lowest);
        Assert.Equal([2UL], window.Select(entry => entry.Key));
    }

    [Fact]
    public void A_number_has_one_value_and_a_copy_its_own()
    {
        var window = Window(1);
        var copy = new SequenceWindow<string>(window);

        Assert.False(window.TryAdd(1, "other"));
        copy.Remove(1, out _);

        Assert.True(window.TryGetValue(1, out var value));
        Assert.Equal("1", value);
        Assert.False(copy.Contains(1));
    }

    private static SequenceWindow<string> Window(params ulong[] numbers)
    {
        var window = new SequenceWindow<string>();
        foreach (var number in numbers)
        {
            window.TryAdd(number, $"{number}");
        }

        return window;
    }
}
