using System.Collections.Concurrent;
using k8s;
using k8s.Models;

namespace Paxos.Operator.Runtime.Watching;

/// <summary>
/// The objects of a kind as a reflector last saw them. The server may have newer ones, so read from it before you destroy anything.
/// Nobody may change an object in here.
/// </summary>
internal sealed class EntityStore<TEntity>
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

        // An object that was created again under the same name is another one, so the deletion of the first is reported, too.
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
        var present = entities.Select(entity => ObjectKey.Of(entity)).ToHashSet();
        foreach (var key in objects.Keys.Where(key => (@namespace is null || key.Namespace == @namespace) && !present.Contains(key)))
        {
            Remove(key);
        }

        foreach (var entity in entities)
        {
            Put(entity);
        }
    }
}
