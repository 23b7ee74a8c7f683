using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Output;

/// <summary>Prints responses in etcdctl's formats.</summary>
/// <param name="format">Simple, table, json, fields or protobuf.</param>
internal sealed class EtcdctlPrinter(OutputFormat format, TextWriter output)
{
    public OutputFormat Format => format;

    public TextWriter Output => output;

    /// <summary>Applies to keys and values in <c>simple</c>, to all ids in <c>fields</c>, and to members' ids in <c>json</c>.</summary>
    public bool InHexadecimal { get; init; }

    /// <summary>Rejects output formats that a command does not support, before it changes or waits for anything.</summary>
    /// <exception cref="CommandFailure">One of them was requested.</exception>
    public void Reject(params OutputFormat[] formats)
    {
        if (Array.IndexOf(formats, format) >= 0)
        {
            throw Unsupported();
        }
    }

    /// <summary>Prints a response that has no table.</summary>
    /// <exception cref="CommandFailure">A table was requested.</exception>
    public void Print(IMessage response, Action simple, Action<FieldsText> fields) =>
        Print(() => GoJson.FromMessage(response), simple, fields, message: response);

    /// <summary>Prints a response whose JSON differs from the message.</summary>
    /// <param name="table">Null if it has none.</param>
    /// <param name="message">What the format <c>protobuf</c> prints; null if it has no such form.</param>
    /// <exception cref="CommandFailure">It lacks the requested format.</exception>
    public void Print(Func<JsonNode> json, Action simple, Action<FieldsText> fields, Action? table = null, IMessage? message = null)
    {
        switch (format)
        {
            case OutputFormat.Json:
                output.WriteLine(json().ToJsonString(Printer.OneLine));
                break;
            case OutputFormat.Fields:
                fields(new FieldsText(output, InHexadecimal));
                break;
            case OutputFormat.Table:
                (table ?? throw Unsupported())();
                break;
            case OutputFormat.Protobuf:
                Write((message ?? throw Unsupported()).ToByteArray());
                break;
            default:
                simple();
                break;
        }

        output.Flush();
    }

    /// <summary>Prints a line at once, whatever the format.</summary>
    public void WriteLine(string line)
    {
        output.WriteLine(line);
        output.Flush();
    }

    /// <summary>Prints a key or a value on a line of its own.</summary>
    public void WriteBytes(ByteString bytes)
    {
        if (InHexadecimal)
        {
            output.WriteLine(PrintableText.EscapeBytes(bytes.Span));
        }
        else
        {
            WriteRaw(bytes.Span);
        }
    }

    /// <summary>Writes bytes unchanged, and ends the line.</summary>
    public void WriteRaw(ReadOnlySpan<byte> bytes)
    {
        Write(bytes);
        output.WriteLine();
    }

    private void Write(ReadOnlySpan<byte> bytes)
    {
        if (output is StreamWriter writer)
        {
            writer.Flush();
            writer.BaseStream.Write(bytes);
        }
        else
        {
            output.Write(Encoding.UTF8.GetString(bytes));
        }
    }

    private EtcdctlFailure Unsupported() =>
        EtcdctlFailure.BadFeature($"{format.ToString().ToLowerInvariant()} not supported as output format");
}

/// <summary>The format <c>fields</c>: lines with a quoted name and a value.</summary>
/// <param name="inHexadecimal">Applies to the ids of clusters, members and leases.</param>
internal sealed class FieldsText(TextWriter output, bool inHexadecimal)
{
    /// <summary>Adds a value without quotes.</summary>
    public void Add(string name, object value) => output.WriteLine($"\"{name}\" : {(value is bool flag ? GoText.Boolean(flag) : value)}");

    /// <summary>Adds a quoted text.</summary>
    public void AddText(string name, string value) => Add(name, GoText.Quote(System.Text.Encoding.UTF8.GetBytes(value)));

    /// <summary>Adds quoted bytes.</summary>
    public void AddText(string name, ByteString value) => Add(name, GoText.Quote(value.Span));

    public void AddId(string name, ulong id) => Add(name, inHexadecimal ? $"{id:x}" : $"{id}");

    public void AddLeaseId(string name, long id) => Add(name, inHexadecimal ? $"{id:x16}" : $"{id}");

    /// <summary>Adds the header's fields; a response within a transaction has only a revision, and a list of members none.</summary>
    public void AddHeader(ResponseHeader? header)
    {
        AddId("ClusterID", header?.ClusterId ?? 0);
        AddId("MemberID", header?.MemberId ?? 0);
        if (header is { Revision: > 0 })
        {
            Add("Revision", header.Revision);
        }

        Add("RaftTerm", header?.RaftTerm ?? 0);
    }

    /// <summary>Adds keys with their values and revisions. Missing pairs are skipped.</summary>
    /// <param name="prefix">A prefix for each name.</param>
    public void AddPairs(IEnumerable<KeyValue?> pairs, string prefix = "")
    {
        foreach (var pair in pairs.OfType<KeyValue>())
        {
            AddText($"{prefix}Key", pair.Key);
            Add($"{prefix}CreateRevision", pair.CreateRevision);
            Add($"{prefix}ModRevision", pair.ModRevision);
            Add($"{prefix}Version", pair.Version);
            AddText($"{prefix}Value", pair.Value);
            AddLeaseId($"{prefix}Lease", pair.Lease);
        }
    }

    public void AddLease(ResponseHeader header, long id, long timeToLive)
    {
        AddHeader(header);
        AddLeaseId("ID", id);
        Add("TTL", timeToLive);
    }

    /// <summary>Ends one of several items with an empty line.</summary>
    public void EndItem() => output.WriteLine();
}
