using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Paxos.Operator.Runtime.Tests;

[Trait("Area", "kubernetes")]
public sealed class LoggingTests
{
    [Fact]
    public async Task A_line_about_a_call_has_the_resource_its_generation_and_the_id_of_the_call()
    {
        using var logs = new ScopedLogs();
        await using var space = await WidgetNamespace.CreateAsync();
        await space.PutAsync("one", 1);
        await space.PutAsync("one", 2);
        var script = new ProbeScript { Act = (_, _) => throw new InvalidOperationException("planned") };
        await using var instance = await TestOperator.StartAsync(space, script: script, logs: logs);

        var first = await logs.NextAsync($"Reconciling {space.Name}/one failed and will be retried: planned");
        var second = await logs.NextAsync($"Reconciling {space.Name}/one failed and will be retried: planned");

        Assert.Equal(($"{space.Name}/one", "2"), (first["Cluster"], first["Generation"]));
        Assert.NotEqual(first["ReconcileId"], second["ReconcileId"]);
    }

    private sealed class ScopedLogs : ILoggerProvider, ISupportExternalScope, ILogger
    {
        private readonly BlockingCollection<(string Text, Dictionary<string, string?> Scope)> _lines = [];
        private IExternalScopeProvider _scopes = new LoggerExternalScopeProvider();

        public void SetScopeProvider(IExternalScopeProvider scopeProvider) => _scopes = scopeProvider;

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => _scopes.Push(state);

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            var scope = new Dictionary<string, string?>();
            _scopes.ForEachScope((one, all) => Add(one, all), scope);
            _lines.Add((formatter(state, exception), scope));
        }

        public Task<Dictionary<string, string?>> NextAsync(string text) => Task.Run(() =>
        {
            using var limit = new CancellationTokenSource(TimeLimits.Kubernetes);
            return _lines.GetConsumingEnumerable(limit.Token).First(line => line.Text == text).Scope;
        });

        public void Dispose() => _lines.Dispose();

        private static void Add(object? scope, Dictionary<string, string?> all)
        {
            foreach (var (name, value) in scope as IEnumerable<KeyValuePair<string, object?>> ?? [])
            {
                all[name] = value?.ToString();
            }
        }
    }
}
