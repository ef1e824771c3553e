using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using ColorCode;
using ColorCode.Common;
using ColorCode.Parsing;

namespace Approvals.Web.Guide;

/// <summary>Converts code to HTML. The colors come from CSS classes, because the Content Security Policy forbids inline styles.</summary>
internal sealed class CodeHighlighter : CodeColorizerBase
{
    private readonly StringBuilder html = new();

    private CodeHighlighter()
        : base(null, null)
    {
    }

    /// <param name="language">The language of a fenced block, or a file extension. Code in an unknown language is only escaped.</param>
    public static string ToHtml(string code, string? language)
    {
        if (GrammarOf(language) is not { } grammar)
            return WebUtility.HtmlEncode(code);
        try
        {
            var highlighter = new CodeHighlighter();
            highlighter.languageParser.Parse(code, grammar, highlighter.Write);
            return highlighter.html.ToString();
        }
        catch (RegexMatchTimeoutException)
        {
            // ColorCode's time limit can elapse on an overloaded server, whose operator still needs the manual.
            return WebUtility.HtmlEncode(code);
        }
    }

    protected override void Write(string parsedSourceCode, IList<Scope> scopes)
    {
        var position = 0;
        foreach (var scope in scopes)
        {
            if (scope.Index < position || ClassOf(scope.Name) is not { } name)
                continue;
            html.Append(WebUtility.HtmlEncode(parsedSourceCode[position..scope.Index]));
            position = scope.Index + scope.Length;
            html.Append("<span class=\"").Append(name).Append("\">");
            html.Append(WebUtility.HtmlEncode(parsedSourceCode[scope.Index..position])).Append("</span>");
        }

        html.Append(WebUtility.HtmlEncode(parsedSourceCode[position..]));
    }

    private static ILanguage? GrammarOf(string? language) => language switch
    {
        "sh" or "bash" => CodeGrammar.Shell,
        "json" => CodeGrammar.Json,
        "yaml" or "yml" or "ini" or "conf" or "hcl" => CodeGrammar.Settings,
        "csharp" or "cs" => Languages.CSharp,
        "python" or "py" => Languages.Python,
        "ts" or "js" => Languages.Typescript,
        "sql" => Languages.Sql,
        "powershell" => Languages.PowerShell,
        "html" => Languages.Xml,
        _ => null,
    };

    private static string? ClassOf(string scope) => scope switch
    {
        ScopeName.Comment or ScopeName.HtmlComment or ScopeName.XmlComment or ScopeName.XmlDocComment or ScopeName.XmlDocTag => "comment",
        ScopeName.String or ScopeName.StringCSharpVerbatim or ScopeName.Number or ScopeName.XmlAttributeValue => "literal",
        ScopeName.Keyword or ScopeName.PowerShellVariable or ScopeName.XmlName => "keyword",
        _ => null,
    };
}
