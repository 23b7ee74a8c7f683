using System.Diagnostics.CodeAnalysis;
using k8s;
using k8s.Models;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using Paxos.Kubernetes;
using Paxos.Operator.Runtime.Client;
using Paxos.Operator.Runtime.Controllers;
using Paxos.Operator.Runtime.Watching;

namespace Paxos.Operator.Runtime.Hosting;

/// <summary>Registers an operator's services: the runtime, a controller, and the watches that trigger it.</summary>
public static class OperatorServices
{
    private delegate void Subscription<TEntity>(IServiceProvider provider);

    /// <summary>Adds the runtime.</summary>
    public static void AddKubernetesOperator(
        this IServiceCollection services, KubernetesClientConfiguration connection, OperatorSettings settings)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(settings);
        services.AddSingleton(_ => new k8s.Kubernetes(connection));
        services.AddSingleton<OperatorMetrics>();
        services.AddSingleton<Leadership>();
        services.AddSingleton(provider => new KubernetesApi(
            provider.GetRequiredService<k8s.Kubernetes>(), provider.GetRequiredService<TimeProvider>())
        {
            UserAgent = settings.Name,
            Timeout = settings.RequestTimeout,
            ServerName = connection.TlsServerName,
            ResponseReceived = provider.GetRequiredService<OperatorMetrics>().RecordRequest,
        });
        services.AddSingleton<LeaseElection>();
        services.AddSingleton<KubernetesClient>();
        services.AddSingleton<ListLock>();
        services.AddSingleton<EventRecorder>();
        services.AddSingleton<ExitStatus>();
        services.AddSingleton<HealthServer>();
        services.AddHostedService(provider => provider.GetRequiredService<HealthServer>());
        services.AddHostedService<OperatorHost>();
    }

    /// <summary>Adds the controller of a kind. It is called for changes of the kind's resources.</summary>
    public static void AddController<
        [DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicConstructors)] TController, TEntity>(
        this IServiceCollection services)
        where TController : class, IEntityController<TEntity>
        where TEntity : class, IKubernetesObject<V1ObjectMeta>
    {
        services.AddReflector<TEntity>(labelSelector: null, trim: null);
        services.AddSingleton<ControllerQueue<TEntity>>();
        services.AddSingleton<IEntityController<TEntity>, TController>();
        services.AddSingleton<IControllerRunner>(provider =>
        {
            // The host creates the runners before it starts the reflectors, so no change is missed.
            foreach (var subscribe in provider.GetServices<Subscription<TEntity>>())
            {
                subscribe(provider);
            }

            var runner = ActivatorUtilities.CreateInstance<ControllerRunner<TEntity>>(provider);
            runner.Subscribe();
            return runner;
        });
    }

    /// <summary>Triggers a controller when objects of another kind change.</summary>
    /// <typeparam name="TEntity">The controller's kind.</typeparam>
    /// <typeparam name="TWatched">The other kind. It can be added once.</typeparam>
    /// <param name="map">Returns the resources that an object belongs to.</param>
    /// <param name="labelSelector">Selects the objects to watch; null for all.</param>
    /// <param name="trim">Strips unused fields before an object is cached; null strips only managedFields.</param>
    public static void AddWatch<TEntity, TWatched>(
        this IServiceCollection services,
        Func<TWatched, IEnumerable<ObjectKey>> map,
        string? labelSelector = null,
        Action<TWatched>? trim = null)
        where TEntity : class, IKubernetesObject<V1ObjectMeta>
        where TWatched : class, IKubernetesObject<V1ObjectMeta>
    {
        services.AddReflector(labelSelector, trim);
        services.AddSingleton<Subscription<TEntity>>(provider =>
        {
            var queue = provider.GetRequiredService<ControllerQueue<TEntity>>();
            provider.GetRequiredService<EntityStore<TWatched>>().Changed += (before, after) =>
            {
                // A change of its labels can move an object from one resource to another, and concerns both.
                foreach (var key in new[] { before, after }.OfType<TWatched>().SelectMany(map).Distinct())
                {
                    queue.Add(key);
                }
            };
        });
    }

    /// <summary>Logs to the console, each line with its resource, its generation and the id of the controller's call.</summary>
    /// <param name="isJson">Whether lines are JSON instead of plain text.</param>
    public static ILoggingBuilder AddOperatorLogs(this ILoggingBuilder logging, bool isJson)
    {
        void Configure(ConsoleFormatterOptions options)
        {
            options.IncludeScopes = true;
            options.UseUtcTimestamp = true;
            options.TimestampFormat = "yyyy-MM-dd'T'HH:mm:ss.fff'Z' ";
        }

        logging.ClearProviders();
        return isJson
            ? logging.AddJsonConsole(Configure)
            : logging.AddSimpleConsole(options =>
            {
                options.SingleLine = true;
                Configure(options);
            });
    }

    private static void AddReflector<TEntity>(this IServiceCollection services, string? labelSelector, Action<TEntity>? trim)
        where TEntity : class, IKubernetesObject<V1ObjectMeta>
    {
        services.AddSingleton(provider => new Reflector<TEntity>(
            provider.GetRequiredService<KubernetesClient>(),
            provider.GetRequiredService<ListLock>(),
            provider.GetRequiredService<OperatorSettings>(),
            provider.GetRequiredService<OperatorMetrics>(),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<Reflector<TEntity>>>(),
            labelSelector,
            trim));
        services.AddSingleton<IReflector>(provider => provider.GetRequiredService<Reflector<TEntity>>());
        services.AddSingleton(provider => provider.GetRequiredService<Reflector<TEntity>>().Store);
    }
}
