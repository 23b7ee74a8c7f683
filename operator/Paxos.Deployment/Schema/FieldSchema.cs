using System.Reflection;
using System.Text.RegularExpressions;

namespace Paxos.Deployment.Schema;

/// <summary>The schema of one PaxosCluster field, derived from the type and attributes of its C# property.</summary>
public sealed class FieldSchema
{
    private readonly Regex? pattern;

    internal FieldSchema(PropertyInfo property, FieldAttribute field, FieldType type, Type valueType, object? initialValue)
    {
        Property = property;
        Attribute = field;
        Type = type;
        ValueType = valueType;
        Name = field.Name.Length > 0 ? field.Name : char.ToLowerInvariant(property.Name[0]) + property.Name[1..];
        HasRequiredAttribute = property.IsDefined(typeof(RequiredAttribute));
        NodeSetting = property.GetCustomAttribute<NodeSettingAttribute>()?.Name;
        Since = property.GetCustomAttribute<NodeSettingAttribute>()?.Since ?? "";
        Fields = type switch
        {
            FieldType.Section => ObjectSchema.Of(property.PropertyType),
            FieldType.SectionList => ObjectSchema.Of(property.PropertyType.GetGenericArguments()[0]),
            _ => null,
        };
        Part = type == FieldType.PodPart ? PodParts.ShapeOf(Name) : null;
        IsOptionalSection = type == FieldType.Section && initialValue is null;
        Default = HasRequiredAttribute || Fields is not null ? null : initialValue;
        Values = valueType.IsEnum ? Enum.GetNames(valueType) : field.Values;
        if (field.Pattern.Length > 0)
        {
            Pattern = field.Pattern;
            PatternText = field.PatternText;
        }
        else if (type == FieldType.Quantity)
        {
            Pattern = Quantity.Pattern;
            PatternText = Quantity.PatternText;
        }

        pattern = Pattern is null ? null : TextPatterns.ToRegex(Pattern);
    }

    /// <summary>The name in YAML and JSON.</summary>
    public string Name { get; }

    public FieldType Type { get; }

    public string Description => Attribute.Description;

    public string Unit => Attribute.Unit;

    public int? Minimum => Attribute.Minimum == int.MinValue ? null : Attribute.Minimum;

    public int? Maximum => Attribute.Maximum == int.MaxValue ? null : Attribute.Maximum;

    /// <summary>The pattern of a string, a quantity, or each item of a list.</summary>
    public string? Pattern { get; }

    public string? PatternText { get; }

    public int? LengthMax => Attribute.LengthMax == 0 ? null : Attribute.LengthMax;

    public int? ItemsMax => Attribute.ItemsMax == 0 ? null : Attribute.ItemsMax;

    /// <summary>For a list of objects, the field that identifies an item.</summary>
    public string Key => Attribute.Key;

    public IReadOnlyList<string> Values { get; }

    /// <summary>Whether it must be given: it is required itself, or is an object with a required field.</summary>
    public bool IsRequired =>
        HasRequiredAttribute || (Type == FieldType.Section && !IsOptionalSection && Fields!.Fields.Any(inner => inner.IsRequired));

    /// <summary>Whether it is an object without a default. Its required fields apply only if the object is present.</summary>
    public bool IsOptionalSection { get; }

    /// <summary>The default value; null if there is none. An object's default consists of the defaults of its fields.</summary>
    public object? Default { get; }

    /// <summary>The name of the node's setting; null for other fields.</summary>
    public string? NodeSetting { get; }

    /// <summary>The first node version that supports the setting; empty if all do.</summary>
    public string Since { get; }

    /// <summary>The fields of an object, or of each object of a list.</summary>
    public ObjectSchema? Fields { get; }

    /// <summary>The rule for a single value in words, as the end of "it must be …".</summary>
    public string Rule => Type switch
    {
        _ when Values.Count == 1 => Values[0],
        _ when Values.Count > 1 => $"{string.Join(", ", Values.SkipLast(1))} or {Values[^1]}",
        FieldType.Section => "a mapping of fields",
        FieldType.SectionList => "a list, each item a mapping of fields",
        FieldType.Number =>
            $"a whole number from {Minimum ?? 0} to {Maximum ?? int.MaxValue}",
        FieldType.Boolean => "true or false",
        FieldType.TextMap => "a mapping of strings to strings",
        FieldType.PodPart => Part!.Rule,
        _ => TextRule,
    };

    /// <summary>The schema of a pod spec fragment, such as tolerations; null for other fields.</summary>
    internal PodPartShape? Part { get; }

    internal PropertyInfo Property { get; }

    /// <summary>The type of the property, without <see cref="Nullable"/>.</summary>
    internal Type ValueType { get; }

    private FieldAttribute Attribute { get; }

    private bool HasRequiredAttribute { get; }

    private string PatternRule => PatternText ?? "a non-empty string";

    private string LengthRule => $"at most {LengthMax} characters";

    private string TextRule => LengthMax is null ? PatternRule : $"{LengthRule}: {PatternRule}";

    /// <summary>Returns the part of the rule that a string breaks, such as only the length.</summary>
    public string RuleFor(string text)
    {
        if (Type != FieldType.Text || Values.Count > 0 || LengthMax is not { } length)
        {
            return Rule;
        }

        if (text.Length <= length)
        {
            return PatternRule;
        }

        if (pattern?.IsMatch(text) == true)
        {
            return LengthRule;
        }

        return TextRule;
    }

    public object? ValueIn(object owner) => Property.GetValue(owner);

    /// <summary>Whether a string, or an item of a list, is valid.</summary>
    public bool Accepts(string text) =>
        (Values.Count == 0 || Values.Contains(text, StringComparer.Ordinal))
        && (LengthMax is null || text.Length <= LengthMax)
        && (pattern is null ? text.Length > 0 : pattern.IsMatch(text));

    public bool Accepts(int number) => number >= (Minimum ?? 0) && number <= (Maximum ?? int.MaxValue);
}

public enum FieldType
{
    /// <summary>An object with fields of its own.</summary>
    Section,
    Text,
    Number,
    Boolean,

    /// <summary>A <see cref="Quantity"/>. Like Kubernetes, the reader also accepts a number.</summary>
    Quantity,
    TextList,
    TextMap,

    /// <summary>A time in UTC. Only the status has such fields.</summary>
    Time,
    PodPart,

    /// <summary>A list of objects.</summary>
    SectionList,
}
