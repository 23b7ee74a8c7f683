using System.Collections.Concurrent;
using k8s;
using k8s.Models;

namespace Paxos.Operator.Runtime.Watching;

/// <summary>
/// A cache of the objects of one kind, filled by a reflector. It may be stale, so read from the API server before any destructive action.
/// Cached objects must not be modified.
/// </summary>
public sealed class EntityStore<TEntity>
    where TEntity : class, IKubernetesObject<V1ObjectMeta>
{
    private readonly ConcurrentDictionary<ObjectKey, TEntity> objects = new();

    /// <summary>Raised on the reflector's task for each change, with the object before and after it; null if there is none.</summary>
    public event Action<TEntity?, TEntity?>? Changed;

    public IReadOnlyCollection<TEntity> All => [.. objects.Values];

    public int Count => objects.Count;

    public TEntity? Find(ObjectKey key) => objects.GetValueOrDefault(key);

    public void Put(TEntity entity)
    {
        var key = ObjectKey.Of(entity);
        var before = Find(key);
        if (before?.Metadata.ResourceVersion == entity.Metadata.ResourceVersion)
        {
            return;
        }

        // A different UID means that the object was deleted and recreated, so report the deletion first.
        if (before is not null && before.Metadata.Uid != entity.Metadata.Uid)
        {
            Remove(key);
            before = null;
        }

        objects[key] = entity;
        Changed?.Invoke(before, entity);
    }

    public void Remove(ObjectKey key)
    {
        if (objects.TryRemove(key, out var before))
        {
            Changed?.Invoke(before, null);
        }
    }

    /// <summary>Replaces all objects by those of a list. What changed while there was no watch is reported like any other change.</summary>
    /// <param name="namespace">The namespace that was listed; null for all.</param>
    public void Replace(IReadOnlyList<TEntity> entities, string? @namespace = null)
    {
        var listedKeys = entities.Select(entity => ObjectKey.Of(entity)).ToHashSet();
        foreach (var key in objects.Keys.Where(key => (@namespace is null || key.Namespace == @namespace) && !listedKeys.Contains(key)))
        {
            Remove(key);
        }

        foreach (var entity in entities)
        {
            Put(entity);
        }
    }
}
