using System.Runtime.CompilerServices;

namespace Paxos.Deployment.Schema;

/// <summary>
/// Describes a field of the resource and limits its values. The default of a field is the value that its property has in a new object. All
/// of this is used for the reader's messages and for the CRD.
/// </summary>
/// <param name="description">One or two sentences, which <c>kubectl explain</c> prints.</param>
/// <param name="line">The line of the attribute. Fields are sorted by it, so that they keep the order of their declarations.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class FieldAttribute(string description, [CallerLineNumber] int line = 0) : Attribute
{
    public string Description { get; } = description;

    public int Line { get; } = line;

    /// <summary>The name in YAML; empty if it is the property's.</summary>
    public string Name { get; init; } = "";

    public string Unit { get; init; } = "";

    public int Minimum { get; init; } = int.MinValue;

    public int Maximum { get; init; } = int.MaxValue;

    /// <summary>The pattern of a string, or of each item of a list: a regular expression with the same meaning in .NET and Go.</summary>
    public string Pattern { get; init; } = "";

    /// <summary>The pattern in words, as the end of "it must be …".</summary>
    public string PatternText { get; init; } = "";

    /// <summary>The maximum string length; 0 if the pattern limits it.</summary>
    public int LengthMax { get; init; }

    public int ItemsMax { get; init; }

    /// <summary>The field that identifies an object in a list.</summary>
    public string Key { get; init; } = "";

    /// <summary>The valid strings; empty if there are too many for a list.</summary>
    public string[] Values { get; init; } = [];
}

/// <summary>Marks a field that must be given, because it has no default.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class RequiredAttribute : Attribute;

/// <summary>Marks a field that is a setting of the nodes. A test checks that default and range are the same as in the node.</summary>
/// <param name="name">The setting's name, such as <c>heartbeat-milliseconds</c>.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class NodeSettingAttribute(string name) : Attribute
{
    public string Name { get; } = name;

    /// <summary>
    /// The first version with the setting; empty if all have it. Older nodes do not start with a setting that they do not know.
    /// </summary>
    public string Since { get; init; } = "";
}
