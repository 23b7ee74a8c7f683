using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Paxos.Api.Yaml;

/// <summary>
/// Parses YAML into <see cref="DocumentNode"/>s. YamlDotNet's own tree stops at the first name that is given twice. This one keeps both
/// values, so that all errors can be reported at once.
/// </summary>
public sealed class DocumentParser(TextReader text)
{
    /// <summary>Far more levels than a resource has. It keeps a text of many brackets from exhausting the stack.</summary>
    private const int DepthMax = 32;

    /// <summary>
    /// More values than any resource has. Each use of an alias counts, so a few lines cannot expand to billions of values.
    /// </summary>
    private const int NodesMax = 20_000;

    private readonly Parser parser = new(text);
    private readonly Dictionary<AnchorName, (DocumentNode Node, int NodeCount)> anchors = [];
    private int nodeCount;
    private long lastLine;

    /// <summary>Parses the documents of a text.</summary>
    /// <exception cref="YamlException">The text is not YAML, or is too deep or too large. The exception has the position.</exception>
    public static IReadOnlyList<DocumentNode> Parse(string text)
    {
        var reader = new DocumentParser(new StringReader(text));
        try
        {
            return reader.ParseDocuments();
        }
        catch (YamlException failure) when (InvalidWhitespace.Explain(text, failure, reader.lastLine, TryParse) is { } cause)
        {
            throw cause;
        }
    }

    public static TextPosition PositionOf(Mark mark) => new(mark.Line, mark.Column);

    private static YamlException? TryParse(string text)
    {
        try
        {
            new DocumentParser(new StringReader(text)).ParseDocuments();
            return null;
        }
        catch (YamlException failure)
        {
            return failure;
        }
    }

    private List<DocumentNode> ParseDocuments()
    {
        var documents = new List<DocumentNode>();
        try
        {
            parser.Consume<StreamStart>();
            while (!parser.TryConsume<StreamEnd>(out _))
            {
                parser.Consume<DocumentStart>();
                documents.Add(ParseNode(depth: 0));
                parser.Consume<DocumentEnd>();
            }
        }
        catch (ArgumentOutOfRangeException failure)
        {
            // The parser combines the escapes of a surrogate pair without checking the second one.
            var errorMark = parser.Current?.End ?? Mark.Empty;
            throw new YamlException(
                errorMark, errorMark, "an escape such as \\uD83D must be followed by the other half of its character.", failure);
        }

        return documents;
    }

    private DocumentNode ParseNode(int depth)
    {
        var start = parser.Current?.Start ?? Mark.Empty;
        lastLine = start.Line;
        if (depth > DepthMax)
        {
            throw new YamlException(start, start, $"a value must not be nested more than {DepthMax} levels deep.");
        }

        if (parser.TryConsume<AnchorAlias>(out var alias))
        {
            if (!anchors.TryGetValue(alias.Value, out var anchored))
            {
                throw new YamlException(alias.Start, alias.End, $"the alias '{alias.Value}' has no anchor before it.");
            }

            CountNodes(anchored.NodeCount, start);
            return anchored.Node with { Position = PositionOf(alias.Start) };
        }

        var countBefore = nodeCount;
        CountNodes(1, start);
        var anchor = (parser.Current as NodeEvent)?.Anchor ?? AnchorName.Empty;
        var node = ParseValue(depth, PositionOf(start));
        if (!anchor.IsEmpty)
        {
            anchors[anchor] = (node, nodeCount - countBefore);
        }

        return node;
    }

    private void CountNodes(int count, Mark position)
    {
        nodeCount += count;
        if (nodeCount > NodesMax)
        {
            throw new YamlException(position, position, $"a document must not have more than {NodesMax} values.");
        }
    }

    private DocumentNode ParseValue(int depth, TextPosition position)
    {
        if (parser.TryConsume<Scalar>(out var scalar))
        {
            return new DocumentScalar(position, scalar.Value, scalar.Style == ScalarStyle.Plain);
        }

        if (parser.TryConsume<SequenceStart>(out _))
        {
            var items = new List<DocumentNode>();
            while (!parser.TryConsume<SequenceEnd>(out _))
            {
                items.Add(ParseNode(depth + 1));
            }

            return new DocumentSequence(position, items);
        }

        parser.Consume<MappingStart>();
        var entries = new List<(DocumentNode, DocumentNode)>();
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var key = ParseNode(depth + 1);
            entries.Add((key, ParseNode(depth + 1)));
        }

        return new DocumentMapping(position, entries);
    }
}
