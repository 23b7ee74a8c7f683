using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Paxos.Kubernetes;

namespace Paxos.Operator.Runtime.Client;

/// <summary>
/// Reads and writes objects of any kind. Every method throws <see cref="ApiServerException"/> when the server rejects the request or does
/// not respond. Nothing is retried here, because the work queue does that. Writes throw <see cref="LeadershipLostException"/> when this
/// instance does not lead.
/// </summary>
public sealed class KubernetesClient(KubernetesApi api, OperatorSettings settings, Leadership leadership, TimeProvider time)
{
    /// <summary>Objects in a page. The operator's pod is small, so a list of any length is read in little memory.</summary>
    private const string PageSize = "50";

    /// <summary>Reads an object from the server; null when it does not exist.</summary>
    public async Task<TEntity?> GetAsync<TEntity>(string name, string? @namespace, CancellationToken cancellationToken)
        where TEntity : class, IKubernetesObject<V1ObjectMeta> =>
        await GetAsync(EntityType.Of<TEntity>(), name, @namespace, cancellationToken) is { } found ? Read<TEntity>(found) : null;

    /// <summary>Reads an object from the server as JSON; null when it does not exist.</summary>
    public Task<JsonObject?> GetAsync(EntityType type, string name, string? @namespace, CancellationToken cancellationToken) =>
        api.SendUnlessMissingAsync(new ApiRequest(HttpMethod.Get, type, type.ObjectPath(@namespace, name)), cancellationToken);

    /// <summary>Lists the objects of a kind, page by page.</summary>
    /// <param name="namespace">The namespace; null for all.</param>
    /// <param name="labelSelector">Selects objects by their labels; null for all.</param>
    /// <param name="transform">Replaces each object before the next page is read; null keeps the objects as they are.</param>
    public async Task<EntityList<TEntity>> ListAsync<TEntity>(
        string? @namespace, string? labelSelector, Func<TEntity, TEntity>? transform, CancellationToken cancellationToken)
        where TEntity : class, IKubernetesObject<V1ObjectMeta>
    {
        var type = EntityType.Of<TEntity>();
        var items = new List<TEntity>();
        string? continueToken = null;
        while (true)
        {
            var request = new ApiRequest(HttpMethod.Get, type, type.CollectionPath(@namespace))
            {
                Query = [("limit", PageSize), ("labelSelector", labelSelector), ("continue", continueToken)],
            };
            var page = await api.ReadAsync<EntityPage<TEntity>>(request, cancellationToken);
            foreach (var item in page.Items ?? [])
            {
                // The server leaves kind and version out of the items of a list of a built-in kind.
                item.ApiVersion ??= type.GroupVersion;
                item.Kind ??= type.Kind;
                items.Add(transform is null ? item : transform(item));
            }

            continueToken = page.Metadata.ContinueProperty;
            if (string.IsNullOrEmpty(continueToken))
            {
                return new EntityList<TEntity>(items, page.Metadata.ResourceVersion ?? "");
            }
        }
    }

    /// <summary>Returns the changes after a version, until the watch ends.</summary>
    internal async IAsyncEnumerable<WatchChange<TEntity>> WatchAsync<TEntity>(
        string? @namespace, string? labelSelector, string version, [EnumeratorCancellation] CancellationToken cancellationToken)
        where TEntity : class, IKubernetesObject<V1ObjectMeta>
    {
        var type = EntityType.Of<TEntity>();
        var request = new ApiRequest(HttpMethod.Get, type, type.CollectionPath(@namespace))
        {
            Query =
            [
                ("watch", "true"), ("allowWatchBookmarks", "true"), ("resourceVersion", version), ("labelSelector", labelSelector),
                ("timeoutSeconds", settings.WatchDuration.TotalSeconds.ToString("0", CultureInfo.InvariantCulture)),
            ],
        };

        // A broken connection looks like an idle one, so a timer cancels a watch that receives nothing.
        using var watchdog = new CancellationTokenSource(settings.WatchIdleMax, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(watchdog.Token, cancellationToken);
        using var response = await WithWatchdogAsync(() => api.OpenAsync(request, linked.Token), request, watchdog, cancellationToken);
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(linked.Token));
        while (await WithWatchdogAsync(() => reader.ReadLineAsync(linked.Token).AsTask(), request, watchdog, cancellationToken) is { } line)
        {
            watchdog.CancelAfter(settings.WatchIdleMax);
            if (line.Length > 0)
            {
                yield return ParseChange<TEntity>(request, line);
            }
        }
    }

    /// <summary>
    /// Writes an object by server-side apply: its fields get these values even where other managers have set them. Fields that only others
    /// have set stay.
    /// </summary>
    public Task ApplyAsync(IKubernetesObject<V1ObjectMeta> entity, CancellationToken cancellationToken)
    {
        var body = JsonNode.Parse(KubernetesJson.Serialize(entity))!.AsObject();
        body.Remove("status");
        var metadata = (JsonObject)body["metadata"]!;
        foreach (var name in new[] { "managedFields", "resourceVersion", "uid", "creationTimestamp", "generation", "selfLink" })
        {
            metadata.Remove(name);
        }

        return ApplyAsync(entity, body, "", cancellationToken);
    }

    /// <summary>Writes a status by server-side apply, unless the resource had the same one when it was read.</summary>
    /// <param name="current">The status that was read.</param>
    /// <param name="desired">The whole new status.</param>
    /// <returns>Whether it was written.</returns>
    public async Task<bool> UpdateStatusAsync(
        IKubernetesObject<V1ObjectMeta> entity, JsonObject? current, JsonObject desired, CancellationToken cancellationToken)
    {
        if (StatusDifference.FindUpdate(current, desired) is not { } status)
        {
            return false;
        }

        // The uid keeps the status off a resource that was deleted and created again under the same name.
        var body = new JsonObject
        {
            ["metadata"] = new JsonObject
            {
                ["name"] = entity.Metadata.Name,
                ["namespace"] = entity.Metadata.NamespaceProperty,
                ["uid"] = entity.Metadata.Uid,
            },
            ["status"] = status,
        };
        await ApplyAsync(entity, body, "/status", cancellationToken);
        return true;
    }

    /// <summary>Deletes an object if it still has this uid and version.</summary>
    /// <returns>False when it did not exist.</returns>
    public Task<bool> DeleteAsync(IKubernetesObject<V1ObjectMeta> entity, CancellationToken cancellationToken) =>
        DeleteAsync(entity, isForced: false, cancellationToken);

    /// <summary>Deletes an object. With <paramref name="isForced"/>, a pod is removed without waiting for its kubelet.</summary>
    public async Task<bool> DeleteAsync(IKubernetesObject<V1ObjectMeta> entity, bool isForced, CancellationToken cancellationToken)
    {
        var type = EntityType.Of(entity.GetType());
        var preconditions = new JsonObject { ["uid"] = entity.Metadata.Uid, ["resourceVersion"] = entity.Metadata.ResourceVersion };
        var request = new ApiRequest(HttpMethod.Delete, type, type.ObjectPath(entity))
        {
            Body = new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "DeleteOptions",
                ["propagationPolicy"] = "Background",
                ["preconditions"] = preconditions,
                ["gracePeriodSeconds"] = isForced ? 0 : null,
            },
        };
        leadership.ThrowIfNotLeading();
        return await api.SendUnlessMissingAsync(request, cancellationToken) is not null;
    }

    /// <summary>Changes only the fields that <paramref name="patch"/> has, by a JSON merge patch.</summary>
    public Task MergeAsync(IKubernetesObject<V1ObjectMeta> entity, object patch, CancellationToken cancellationToken)
    {
        var type = EntityType.Of(entity.GetType());
        var request = new ApiRequest(HttpMethod.Patch, type, type.ObjectPath(entity))
        {
            Query = [("fieldManager", settings.Name)],
            Body = JsonNode.Parse(KubernetesJson.Serialize(patch))!.AsObject(),
            ContentType = KubernetesApi.MergePatch,
        };
        leadership.ThrowIfNotLeading();
        return api.SendAsync(request, cancellationToken);
    }

    private Task<JsonObject> ApplyAsync(
        IKubernetesObject<V1ObjectMeta> entity, JsonObject body, string subresource, CancellationToken cancellationToken)
    {
        var type = EntityType.Of(entity.GetType());
        (body["apiVersion"], body["kind"]) = (type.GroupVersion, type.Kind);
        var request = new ApiRequest(HttpMethod.Patch, type, type.ObjectPath(entity) + subresource)
        {
            Query = [("fieldManager", settings.Name), ("force", "true")],
            Body = body,
            ContentType = KubernetesApi.ApplyPatch,
        };
        leadership.ThrowIfNotLeading();
        return api.SendAsync(request, cancellationToken);
    }

    private static WatchChange<TEntity> ParseChange<TEntity>(ApiRequest request, string line)
        where TEntity : class, IKubernetesObject<V1ObjectMeta>
    {
        JsonObject change;
        try
        {
            change = JsonNode.Parse(line)!.AsObject();
        }
        catch (JsonException e)
        {
            // The connection can break in the middle of a line.
            throw ApiServerException.NoResponse(request.ToString(), $"the watch ended in the middle of an event: {e.Message}", e);
        }

        var value = change["object"]!.AsObject();
        return (string?)change["type"] switch
        {
            "ADDED" or "MODIFIED" => new WatchChange<TEntity>(WatchChangeKind.Modified, Read<TEntity>(value)),
            "DELETED" => new WatchChange<TEntity>(WatchChangeKind.Deleted, Read<TEntity>(value)),
            "BOOKMARK" => new WatchChange<TEntity>(WatchChangeKind.Bookmark, Read<TEntity>(value)),
            _ => throw ApiServerException.From(request.ToString(), value),
        };
    }

    private async Task<TResult> WithWatchdogAsync<TResult>(
        Func<Task<TResult>> read, ApiRequest request, CancellationTokenSource watchdog, CancellationToken cancellationToken)
    {
        try
        {
            return await read();
        }
        catch (OperationCanceledException e) when (watchdog.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw ApiServerException.NoResponse(
                request.ToString(), $"the watch received nothing for {settings.WatchIdleMax.TotalSeconds} s", e);
        }
        catch (Exception e) when (e is IOException or HttpRequestException)
        {
            throw ApiServerException.NoResponse(request.ToString(), e.Message, e);
        }
    }

    private static TEntity Read<TEntity>(JsonObject value)
        where TEntity : class, IKubernetesObject<V1ObjectMeta> => KubernetesJson.Deserialize<TEntity>(value);
}

/// <param name="Version">The resource version of the list. A watch continues from there.</param>
public sealed record EntityList<TEntity>(IReadOnlyList<TEntity> Items, string Version);

/// <summary>A page of a list as the server writes it.</summary>
public sealed class EntityPage<TEntity>
    where TEntity : IKubernetesObject<V1ObjectMeta>
{
    public V1ListMeta Metadata { get; set; } = new();

    public IReadOnlyList<TEntity>? Items { get; set; }
}

/// <summary>One line of a watch.</summary>
/// <param name="Entity">The object after the change. For a bookmark, only its resource version is set.</param>
internal sealed record WatchChange<TEntity>(WatchChangeKind Kind, TEntity Entity);

internal enum WatchChangeKind
{
    /// <summary>The object was created or changed. A cache need not know which.</summary>
    Modified,
    Deleted,

    /// <summary>There was no change up to this version.</summary>
    Bookmark,
}
