using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace Paxos.Deployment.Schema;

/// <summary>
/// The fields of a type of the resource, in the order of their declarations. The YAML reader and writer and the generator of the CRD use
/// it.
/// </summary>
[UnconditionalSuppressMessage("Trimming", "IL2067", Justification = NotTrimmed)]
[UnconditionalSuppressMessage("Trimming", "IL2070", Justification = NotTrimmed)]
[UnconditionalSuppressMessage("Trimming", "IL2072", Justification = NotTrimmed)]
[UnconditionalSuppressMessage("Trimming", "IL2075", Justification = NotTrimmed)]
public sealed class ObjectSchema
{
    private const string NotTrimmed = "The projects of the operator and of paxosctl exclude this assembly from trimming.";

    private static readonly ConcurrentDictionary<Type, ObjectSchema> Cache = new();

    private ObjectSchema(Type type)
    {
        Type = type;
        var defaults = CreateDefault();
        Fields = [.. Properties(type).Select(property => CreateField(property, property.GetValue(defaults)))];
    }

    public IReadOnlyList<FieldSchema> Fields { get; }

    private Type Type { get; }

    /// <summary>
    /// Returns every field below this object that is not an object itself, with its path, such as <c>spec.acceptors.replicas</c>.
    /// </summary>
    public IEnumerable<(string Path, FieldSchema Field)> Leaves(string path = "") => Fields.SelectMany(field =>
        field.Fields is { } inner ? inner.Leaves(Join(path, field.Name)) : [(Join(path, field.Name), field)]);

    public static string Join(string path, string name) => path.Length == 0 ? name : $"{path}.{name}";

    internal static ObjectSchema Of(Type type) => Cache.GetOrAdd(type, key => new ObjectSchema(key));

    /// <summary>Creates an object whose fields have their defaults.</summary>
    internal object CreateDefault() => Activator.CreateInstance(Type)!;

    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = "The default of each list is an array of the same type.")]
    internal Array CreateArray(object[] items)
    {
        var array = Array.CreateInstance(Type, items.Length);
        items.CopyTo(array, 0);
        return array;
    }

    internal FieldSchema? Find(string name) => Fields.FirstOrDefault(field => field.Name == name);

    // The fields of base types come last, so that a section such as spec.acceptors lists its specific fields first.
    private static IEnumerable<PropertyInfo> Properties(Type? type) => type is null ? [] : type
        .GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.DeclaredOnly)
        .Where(property => property.IsDefined(typeof(FieldAttribute)))
        .OrderBy(property => property.GetCustomAttribute<FieldAttribute>()!.Line)
        .Concat(Properties(type.BaseType));

    private static FieldSchema CreateField(PropertyInfo property, object? initialValue)
    {
        var type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
        var field = property.GetCustomAttribute<FieldAttribute>()!;
        var kind = type switch
        {
            _ when type == typeof(string) || type.IsEnum => FieldType.Text,
            _ when type == typeof(int) || type == typeof(long) => FieldType.Number,
            _ when type == typeof(DateTimeOffset) => FieldType.Time,
            _ when type == typeof(bool) => FieldType.Boolean,
            _ when type == typeof(Quantity) => FieldType.Quantity,
            _ when type == typeof(PodPart) => FieldType.PodPart,
            _ when type == typeof(IReadOnlyList<string>) => FieldType.TextList,
            _ when type == typeof(IReadOnlyDictionary<string, string>) => FieldType.TextMap,
            _ when type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>) => FieldType.SectionList,
            _ => FieldType.Section,
        };
        return new FieldSchema(property, field, kind, type, initialValue);
    }
}
