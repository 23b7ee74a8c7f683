namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>A test that reaches into processes, hosts or images, which it cannot on a Kubernetes that is given.</summary>
internal sealed class LocalFactAttribute : FactAttribute
{
    /// <param name="isLong">Whether it is also a test as of <see cref="LongFactAttribute"/>.</param>
    public LocalFactAttribute(bool isLong = false)
    {
        IsLong = isLong;
        Skip = Testbed.IsGiven ? "It needs the local testbed, and PAXOS_TEST_KUBECONFIG names another Kubernetes."
            : isLong ? TestRun.LongSkipReason
            : null;
    }

    public bool IsLong { get; }
}
