using dotnet_etcd;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Samples;

/// <summary>A host whose options follow the store.</summary>
internal static class ConfigurationSample
{
    public static async Task RunAsync(EtcdClient client, string prefix, CancellationToken stop)
    {
        var settings = new PrefixConfiguration(client, prefix);
        var following = settings.FollowAsync(stop);

        // The host does not start with defaults because the store is slow to respond.
        await await Task.WhenAny(settings.Loaded, following);

        var builder = Host.CreateEmptyApplicationBuilder(null);
        ((IConfigurationBuilder)builder.Configuration).Add(settings);
        builder.Services.Configure<ShopOptions>(builder.Configuration.GetSection("Shop"));
        using var host = builder.Build();
        var shop = host.Services.GetRequiredService<IOptionsMonitor<ShopOptions>>();
        using var listener = shop.OnChange(Print);
        Print(shop.CurrentValue);
        await host.StartAsync(stop);
        try
        {
            await following;
        }
        finally
        {
            await host.StopAsync(CancellationToken.None);
        }
    }

    private static void Print(ShopOptions shop) => Console.WriteLine($"options {shop.Greeting} {shop.PageSize}");

    private sealed class ShopOptions
    {
        public string Greeting { get; set; } = "hello";

        public int PageSize { get; set; } = 20;
    }
}
