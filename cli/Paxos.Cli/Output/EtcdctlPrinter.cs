using System.Text;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Failures;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Output;

/// <summary>Prints responses in etcdctl's formats.</summary>
/// <param name="format">Simple, table, json or fields.</param>
internal sealed class EtcdctlPrinter(OutputFormat format, TextWriter output)
{
    public OutputFormat Format => format;

    public TextWriter Output => output;

    /// <summary>Whether the <c>simple</c> output format shows keys and values in hexadecimal.</summary>
    public bool InHexadecimal { get; init; }

    /// <summary>Rejects output formats that a command does not support, before it changes or waits for anything.</summary>
    /// <exception cref="CommandFailure">One of them was requested.</exception>
    public void Reject(params OutputFormat[] formats)
    {
        if (Array.IndexOf(formats, format) >= 0)
        {
            throw EtcdctlFailure.BadFeature($"{format.ToString().ToLowerInvariant()} not supported as output format");
        }
    }

    /// <summary>Prints a response that has no table.</summary>
    /// <exception cref="CommandFailure">A table was requested.</exception>
    public void Print(IMessage response, Action simple, Action<FieldsText> fields) =>
        Print(() => GoJson.FromMessage(response), simple, fields);

    /// <summary>Prints a response that has no table, and whose JSON differs from the message.</summary>
    /// <exception cref="CommandFailure">A table was requested.</exception>
    public void Print(Func<JsonNode> json, Action simple, Action<FieldsText> fields) => Print(
        json, simple, fields, table: () => throw EtcdctlFailure.BadFeature("table not supported as output format"));

    public void Print(Func<JsonNode> json, Action simple, Action<FieldsText> fields, Action table)
    {
        switch (format)
        {
            case OutputFormat.Json:
                output.WriteLine(json().ToJsonString(Printer.OneLine));
                break;
            case OutputFormat.Fields:
                fields(new FieldsText(output));
                break;
            case OutputFormat.Table:
                table();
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
        if (output is StreamWriter writer)
        {
            writer.Flush();
            writer.BaseStream.Write(bytes);
        }
        else
        {
            output.Write(Encoding.UTF8.GetString(bytes));
        }

        output.WriteLine();
    }
}

/// <summary>The format <c>fields</c>: lines with a quoted name and a value.</summary>
internal sealed class FieldsText(TextWriter output)
{
    /// <summary>Adds a value without quotes.</summary>
    public void Add(string name, object value) => output.WriteLine($"\"{name}\" : {(value is bool flag ? GoText.Boolean(flag) : value)}");

    /// <summary>Adds a quoted text.</summary>
    public void AddText(string name, string value) => Add(name, GoText.Quote(System.Text.Encoding.UTF8.GetBytes(value)));

    /// <summary>Adds quoted bytes.</summary>
    public void AddText(string name, ByteString value) => Add(name, GoText.Quote(value.Span));

    public void AddId(string name, ulong id, bool inHexadecimal) => Add(name, inHexadecimal ? $"{id:x}" : $"{id}");

    /// <summary>Adds the header's fields; a response within a transaction only has a revision.</summary>
    public void AddHeader(ResponseHeader? header, bool inHexadecimal = false)
    {
        AddId("ClusterID", header?.ClusterId ?? 0, inHexadecimal);
        AddId("MemberID", header?.MemberId ?? 0, inHexadecimal);
        Add("Revision", header?.Revision ?? 0);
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
            Add($"{prefix}Lease", pair.Lease);
        }
    }

    public void AddLease(ResponseHeader header, long id, long timeToLive)
    {
        AddHeader(header);
        Add("ID", id);
        Add("TTL", timeToLive);
    }

    /// <summary>Ends one of several items with an empty line.</summary>
    public void EndItem() => output.WriteLine();
}
