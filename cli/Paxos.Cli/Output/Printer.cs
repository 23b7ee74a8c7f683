using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Deployment.Yaml;

namespace Paxos.Cli.Output;

/// <summary>Prints a result in the requested format.</summary>
internal sealed class Printer(OutputFormat format, TextWriter output)
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        // The output is not HTML, so characters outside ASCII need no escapes.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static readonly JsonSerializerOptions OneLine = new() { Encoder = Indented.Encoder };

    public bool Wide => format == OutputFormat.Wide;

    /// <summary>Prints <paramref name="document"/> for JSON and YAML output, and calls <paramref name="table"/> otherwise.</summary>
    public void Print(JsonNode document, Action<TextWriter> table)
    {
        switch (format)
        {
            case OutputFormat.Json:
                output.WriteLine(document.ToJsonString(Indented));
                break;
            case OutputFormat.Yaml:
                YamlWriter.Write(document, output);
                break;
            default:
                table(output);
                break;
        }

        output.Flush();
    }

    /// <summary>Prints a human-readable message, except in JSON and YAML output.</summary>
    public void PrintMessage(string text)
    {
        if (format is OutputFormat.Table or OutputFormat.Wide)
        {
            output.WriteLine(text);
            output.Flush();
        }
    }

    /// <summary>Prints one of many items: a line of text or JSON, or a YAML document.</summary>
    public void PrintItem(JsonNode document, string line)
    {
        switch (format)
        {
            case OutputFormat.Json:
                output.WriteLine(document.ToJsonString(OneLine));
                break;
            case OutputFormat.Yaml:
                output.WriteLine("---");
                YamlWriter.Write(document, output);
                break;
            default:
                output.WriteLine(line);
                break;
        }

        output.Flush();
    }
}

/// <summary>The values of <c>-o</c> and <c>-w</c>.</summary>
internal enum OutputFormat
{
    /// <summary>Aligned columns, or one line for each value.</summary>
    Table,

    /// <summary>The table with every column.</summary>
    Wide,
    Json,
    Yaml,

    /// <summary>etcdctl's default format.</summary>
    Simple,

    /// <summary>etcdctl's lines with names and values.</summary>
    Fields,

    /// <summary>The response as it came over the wire.</summary>
    Protobuf,
}
