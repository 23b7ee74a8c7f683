using System.Text.Json.Nodes;
using Paxos.Operator.Api.Reading;
using Paxos.Operator.Api.Resource;
using Paxos.Operator.Api.Schema;

namespace Paxos.Operator.Api.Nodes;

/// <summary>
/// The TLS and the users that a cluster has, which a resource that leaves them out keeps. Kubernetes and Swarm store it as text with the
/// things that outlive the resource. It names Secrets, and holds none.
/// </summary>
internal sealed record SecurityRecord
{
    /// <summary>The annotation of claims, and the label of Swarm's services.</summary>
    public const string Mark = $"{ClusterLabels.Prefix}security";

    /// <summary>A quarter of what Kubernetes allows for all annotations of an object.</summary>
    public const int TextLengthMax = 65_536;

    private static readonly ObjectSchema Schema = ObjectSchema.Of(typeof(SecurityRecord));

    [Field("What applies while spec.tls is left out. It always has a source.")]
    public TlsSpec Tls { get; init; } = new();

    [Field("What applies while spec.auth is left out.")]
    public AuthSpec Auth { get; init; } = new();

    [Field("Whether the cluster has the user app, whatever spec.auth lists.")]
    public bool DefaultUser { get; init; }

    /// <summary>Only then can a single revert remove the whole section, which must end its users. Any other removal is a loss.</summary>
    [Field("A hash of spec.auth while that is as one edit has added it to a running cluster; none while it lists nothing.")]
    public string? AddedAuth { get; init; }

    [Field("Whether the resource had spec.insecure.")]
    public bool Insecure { get; init; }

    [Field("Whether the users and roles were too many to be recorded.")]
    public bool Incomplete { get; init; }

    public bool IsClosed => Tls.IsEnabled && Auth.Enabled;

    /// <summary>The record of a cluster that is older than records, from what it is seen to have.</summary>
    public static SecurityRecord Of(bool hasTls, bool hasUsers) =>
        new() { Tls = new() { Source = hasTls ? TlsSource.Operator : TlsSource.None }, Auth = new() { Enabled = hasUsers } };

    /// <summary>Returns null for no text, and for one that is not a record. Fields of later versions are ignored.</summary>
    public static SecurityRecord? Parse(string? text)
    {
        try
        {
            return text is not null && JsonNode.Parse(text) is JsonObject json
                && new FieldBinder(new FindingCollector()).Bind(ApiReader.ToDocument(json), Schema) is SecurityRecord record
                && record is { Tls.Source: not null, Auth.EnabledField: not null } ? record : null;
        }
        catch (System.Text.Json.JsonException)
        {
            return null;
        }
    }

    /// <summary>Returns one line of JSON. Equal records give equal texts.</summary>
    public string ToText()
    {
        var text = ClusterWriter.ToJson(this, Schema).ToJsonString();
        return text.Length <= TextLengthMax
            ? text
            : (this with { Auth = Auth with { Roles = [], Users = [] }, Incomplete = true }).ToText();
    }

    public SecurityStatus ToStatus() => new() { Tls = $"{Tls.Source}", Users = Auth.Enabled, Record = ToText() };
}
