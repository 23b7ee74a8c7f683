using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;

namespace Paxos.Node.FlowControl;

/// <summary>Registers the admission of requests, and the limits on writes that enlarge the store.</summary>
internal static class FlowControlServices
{
    public static IServiceCollection AddFlowControl(this IServiceCollection services, NodeOptions options)
    {
        services.AddSingleton(provider => new RequestBudget(
            provider.GetRequiredService<MemoryShares>().RequestBytes, provider.GetRequiredService<TimeProvider>()));
        services.AddSingleton<RequestAdmission>();
        services.AddSingleton<WriteGate>();
        services.AddSingleton<ITickObserver>(provider =>
        {
            var feed = new CapacityFeed(options, provider.GetRequiredService<WriteGate>());

            // The first status must already have the limits.
            feed.Observe(provider.GetRequiredService<HostedRoles>());
            return feed;
        });
        return services;
    }
}
