using System.Text;
using HandlebarsDotNet;

namespace Approvals.Channels.Templates;

/// <summary>
/// Escapes a value for the syntax of its template, so that the value is always read as data. All values of all templates are escaped here.
/// </summary>
internal sealed class ValueEncoder(Syntax syntax) : ITextEncoder
{
    public void Encode(StringBuilder? text, TextWriter target) => target.Write(syntax.Encode(text?.ToString() ?? ""));

    public void Encode(string? text, TextWriter target) => target.Write(syntax.Encode(text ?? ""));

    public void Encode<T>(T? text, TextWriter target)
        where T : IEnumerator<char>
    {
        var value = new StringBuilder();
        while (text is not null && text.MoveNext())
            value.Append(text.Current);
        Encode(value, target);
    }
}
