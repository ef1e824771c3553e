using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Api.Scim;

/// <summary>Reads filters and paths of SCIM, which contain each other.</summary>
/// <param name="refuse">Makes the refusal, because a path that is wrong has another type of error than a filter.</param>
internal sealed class ScimFilterReader(string text, Func<string, ScimException> refuse)
{
    private const int MaxLength = 4_000;
    private const int MaxDepth = 32;

    private static readonly string[] Operators = ["eq", "ne", "co", "sw", "ew", "gt", "ge", "lt", "le"];

    private readonly string text = text.Length <= MaxLength ? text : throw refuse($"The expression is longer than {MaxLength} characters.");
    private int at;
    private int depth;

    public ScimFilter ReadFilter()
    {
        if (++depth > MaxDepth)
            throw refuse($"The expression is nested more than {MaxDepth} levels deep.");
        var filter = ReadAll();
        while (TakeWord("or"))
            filter = new ScimFilter.Or(filter, ReadAll());
        depth--;
        return filter;
    }

    public ScimPath ReadPath()
    {
        var path = ScimPath.OfName(ReadName());
        if (Take('['))
        {
            path = path with { Filter = ReadFilter() };
            Expect(']');
            if (Take('.'))
                path = path with { Sub = ReadName() };
        }

        return path;
    }

    public void ExpectEnd()
    {
        SkipSpaces();
        if (at < text.Length)
            throw Unexpected();
    }

    private ScimFilter ReadAll()
    {
        var filter = ReadOne();
        while (TakeWord("and"))
            filter = new ScimFilter.And(filter, ReadOne());
        return filter;
    }

    private ScimFilter ReadOne()
    {
        if (TakeWord("not"))
        {
            Expect('(');
            return new ScimFilter.Not(ReadGroup());
        }

        if (Take('('))
            return ReadGroup();
        var path = ReadPath();
        if (TakeWord("pr"))
            return new ScimFilter.Present(path);
        foreach (var name in Operators)
        {
            if (TakeWord(name))
                return new ScimFilter.Comparison(path, name, ReadValue());
        }

        return path is { Filter: not null, Sub: null } ? new ScimFilter.Present(path) : throw Unexpected();
    }

    private ScimFilter ReadGroup()
    {
        var filter = ReadFilter();
        Expect(')');
        return filter;
    }

    private string ReadName()
    {
        SkipSpaces();
        var start = at;
        while (at < text.Length && (char.IsAsciiLetterOrDigit(text[at]) || text[at] is '.' or ':' or '-' or '_' or '$' or '/'))
            at++;
        return at > start ? text[start..at] : throw Unexpected();
    }

    /// <summary>Reads a value of JSON. A word without quotes is a text, because Entra's examples leave them out.</summary>
    private string? ReadValue()
    {
        SkipSpaces();
        var start = at;
        if (at < text.Length && text[at] == '"')
        {
            for (at++; at < text.Length && text[at] != '"'; at++)
            {
                if (text[at] == '\\')
                    at++;
            }

            if (at >= text.Length)
                throw refuse("A string is missing its closing quotation mark.");
            at++;
            return Unquote(text[start..at]);
        }

        while (at < text.Length && text[at] is not (' ' or ')' or ']'))
            at++;
        return text[start..at] switch
        {
            "" => throw Unexpected(),
            "null" => null,
            var word => word,
        };
    }

    private string Unquote(string quoted)
    {
        try
        {
            return JsonNode.Parse(quoted)!.GetValue<string>();
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException)
        {
            throw refuse($"{quoted} is not a valid JSON string.");
        }
    }

    private bool Take(char sign)
    {
        SkipSpaces();
        if (at >= text.Length || text[at] != sign)
            return false;
        at++;
        return true;
    }

    private void Expect(char sign)
    {
        if (!Take(sign))
            throw refuse($"Expected '{sign}' at character {at + 1}.");
    }

    private bool TakeWord(string word)
    {
        SkipSpaces();
        if (string.Compare(text, at, word, 0, word.Length, StringComparison.OrdinalIgnoreCase) != 0 || (at + word.Length < text.Length && text[at + word.Length] is not (' ' or '(' or ')' or ']' or '"')))
            return false;
        at += word.Length;
        return true;
    }

    private void SkipSpaces()
    {
        while (at < text.Length && text[at] == ' ')
            at++;
    }

    private ScimException Unexpected() => refuse(at < text.Length ? $"Unexpected '{text[at]}' at character {at + 1}." : "Unexpected end of input.");
}
