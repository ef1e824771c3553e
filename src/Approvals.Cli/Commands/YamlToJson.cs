using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Approvals.Cli.Commands;

/// <summary>
/// Converts a YAML document to JSON. Numbers keep their digits, because YamlDotNet's deserializer reads them as floats, which would round a limit such as
/// 1234567.89 in a condition.
/// </summary>
internal static partial class YamlToJson
{
    /// <summary>The JSON reader's limit. It also stops an alias that refers to its own parent.</summary>
    private const int MaxDepth = 64;

    /// <exception cref="YamlException">The text is not exactly one YAML document, or has no JSON equivalent.</exception>
    public static string Convert(string yaml)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
            Write(json, RootOf(yaml));
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private static YamlNode RootOf(string yaml)
    {
        using var reader = new StringReader(yaml);
        var stream = new YamlStream();
        try
        {
            stream.Load(reader);
        }
        catch (Exception fault) when (fault is InvalidOperationException or ArgumentException)
        {
            // YamlDotNet reports some syntax errors, such as an unclosed bracket, with these types.
            throw new YamlException("Check the brackets, quotes and keys.", fault);
        }

        return stream.Documents.Count switch
        {
            0 => throw new YamlException("The file is empty."),
            1 => stream.Documents[0].RootNode,
            _ => throw Fault(stream.Documents[1].RootNode, "A file can contain only one document."),
        };
    }

    private static void Write(Utf8JsonWriter json, YamlNode node)
    {
        if (json.CurrentDepth >= MaxDepth)
            throw Fault(node, "The document is nested too deeply.");
        if (!node.Tag.IsEmpty)
            throw Fault(node, "Tags are not supported. Use quotes to write a string.");
        switch (node)
        {
            case YamlMappingNode mapping:
                json.WriteStartObject();
                foreach (var (key, value) in mapping.Children)
                {
                    json.WritePropertyName((key as YamlScalarNode)?.Value ?? throw Fault(key, "A key must be a string."));
                    Write(json, value);
                }

                json.WriteEndObject();
                break;
            case YamlSequenceNode sequence:
                json.WriteStartArray();
                foreach (var item in sequence.Children)
                    Write(json, item);
                json.WriteEndArray();
                break;
            default:
                WriteScalar(json, (YamlScalarNode)node);
                break;
        }
    }

    private static void WriteScalar(Utf8JsonWriter json, YamlScalarNode scalar)
    {
        var text = scalar.Value ?? "";
        var literal = scalar.Style != ScalarStyle.Plain ? null : text switch
        {
            "" or "~" or "null" or "Null" or "NULL" => "null",
            "true" or "True" or "TRUE" => "true",
            "false" or "False" or "FALSE" => "false",
            _ => JsonNumber().IsMatch(text) ? text : null,
        };
        if (literal is null)
            json.WriteStringValue(text);
        else
            json.WriteRawValue(literal);
    }

    private static YamlException Fault(YamlNode node, string message) => new(node.Start, node.End, message);

    [GeneratedRegex(@"\A-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex JsonNumber();
}
