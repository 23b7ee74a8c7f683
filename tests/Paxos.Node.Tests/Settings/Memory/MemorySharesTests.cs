using Paxos.Consensus.Reports;
using Paxos.Node.Settings.Memory;
using Paxos.Primitives;
using Paxos.Serving;

namespace Paxos.Node.Tests.Settings.Memory;

public sealed class MemorySharesTests
{
    private const long Mebibyte = 1 << 20;
    private const long Machine = 16_384 * Mebibyte;

    [Theory]
    [InlineData(192)]
    [InlineData(256)]
    [InlineData(512)]
    [InlineData(1_024)]
    [InlineData(4_096)]
    [InlineData(1 << 20)]
    public void The_shares_of_any_set_of_roles_fit_into_the_heap_and_the_heap_into_the_limit(long mebibytes)
    {
        var limit = new MemoryLimit(mebibytes * Mebibyte, MemorySource.Container);
        var all = Enum.GetValues<Role>();
        for (var set = 1; set < 1 << all.Length; set++)
        {
            Role[] roles = [.. all.Where((_, index) => (set & (1 << index)) != 0)];

            var shares = MemoryShares.For(limit, roles);

            long Of(long bytes, params Role[] users) => users.Any(roles.Contains) ? bytes : 0;
            var sum = MemoryShares.IdleBytes + (2 * shares.MessageBytes) + Of(shares.RequestBytes, Role.Client)
                + Of(shares.ResponseBytes + shares.WatchBytes, Role.Client, Role.Learner) + Of(shares.QueueBytes, Role.Proposer)
                + Of(shares.VoteBytes, Role.Acceptor) + Of(shares.ViewBytes + shares.LogBytes, Role.Learner);
            Assert.Equal(sum, shares.WorkingBytes);
            Assert.InRange(sum + (shares.StoreBytes * MemoryShares.HeapPerStoreByte), 0, limit.HeapBytes);
            Assert.Equal(roles.Contains(Role.Learner), shares.StoreBytes > 0);
        }

        Assert.InRange(limit.HeapBytes, 0, limit.Bytes - (48 * Mebibyte));
    }

    [Fact]
    public void The_memory_that_the_manual_gives_a_store_holds_it_with_all_roles_and_an_archive()
    {
        for (var store = Mebibyte; store < 1L << 37; store += store / 50)
        {
            var limit = new MemoryLimit(Math.Max(512 * Mebibyte, (3 * store) + (128 * Mebibyte)), MemorySource.Container);

            Assert.InRange(store, 0, MemoryShares.For(limit, Enum.GetValues<Role>(), archives: true).StoreBytes);
        }
    }

    [Fact]
    public void Little_memory_lowers_the_bounds_of_the_roles_and_much_leaves_them()
    {
        var options = new ProtocolOptions();
        var small = MemoryShares.For(new MemoryLimit(256 * Mebibyte, MemorySource.Container), Enum.GetValues<Role>());
        var large = MemoryShares.For(new MemoryLimit(Machine, MemorySource.Machine), Enum.GetValues<Role>());

        var lowered = small.ApplyTo(options);

        Assert.Equal(
            (small.QueueBytes, small.VoteBytes, small.LogBytes, small.MessageBytes),
            (lowered.QueuedBytesMax, lowered.VoteTailBytesMax, lowered.LogBytesMax, lowered.LearnWindowBytesMax));
        Assert.Equal(new(small.ViewBytes, small.StoreBytes) { RetainedMilliseconds = 20_000 }, lowered.Views);
        var views = options.Views with { StoreBytes = large.StoreBytes, RetainedMilliseconds = 20_000 };
        Assert.Equal(options with { Views = views }, large.ApplyTo(options));
    }

    [Theory]
    [InlineData(null, null, null, 16_384, "the machine's memory")]
    [InlineData(null, 512, null, 512, "the container's memory limit")]
    [InlineData(256, 512, null, 256, "memory-mebibytes")]
    [InlineData(1_024, 512, null, 512, "the container's memory limit")]
    [InlineData(null, 512, 96, 96, "DOTNET_GCHeapHardLimit")]
    [InlineData(null, 512, 500, 512, "the container's memory limit")]
    [InlineData(null, 32_768, null, 16_384, "the machine's memory")]
    public void The_tightest_limit_counts(int? setting, int? container, int? heap, int mebibytes, string origin) => Assert.Equal(
        $"{mebibytes} MiB ({origin})", MemoryLimit.Choose(setting * Mebibyte, container * Mebibyte, heap * Mebibyte, Machine).ToString());

    [Theory]
    [InlineData("0::/\n", "/memory.max=1000\n", 1_000L)]
    [InlineData("0::/\n", "/memory.max=max\n", null)]
    [InlineData("0::/a/b\n", "/a/b/memory.max=max\n;/a/memory.max=700\n;/c/memory.max=1\n", 700L)]
    [InlineData("0::/a/b\n", "/a/b/memory.max=500\n;/a/memory.max=700\n", 500L)]
    [InlineData("0::/a\n", "/a/memory.max=max\n;/a/memory.high=600\n", 600L)]
    [InlineData("0::/a\n", "/a/memory.max=500\n;/a/memory.high=600\n", 500L)]
    [InlineData("0::/a/b\n", "/a/b/memory.max=500\n;/a/b/memory.high=max\n;/a/memory.high=400\n", 400L)]
    [InlineData("5:cpu:/x\n4:memory:/a\n0::/\n", "/memory/a/memory.limit_in_bytes=900\n;/memory/x/memory.limit_in_bytes=1\n", 900L)]
    [InlineData("4:memory:/docker/1f\n", "/memory/memory.limit_in_bytes=800\n", 800L)]
    [InlineData("4:memory:/\n", "/memory/memory.limit_in_bytes=9223372036854771712\n", null)]
    [InlineData(null, "/memory.max=1000\n", null)]
    public void The_limit_of_a_control_group_is_the_lowest_on_the_way_to_the_root(string? groups, string files, long? expected)
    {
        var texts = files.Split(';').Select(file => file.Split('=')).ToDictionary(file => $"/sys/fs/cgroup{file[0]}", file => file[1]);

        Assert.Equal(expected, ControlGroup.FindMemoryLimit(path => path == "/proc/self/cgroup" ? groups : texts.GetValueOrDefault(path)));
    }
}
