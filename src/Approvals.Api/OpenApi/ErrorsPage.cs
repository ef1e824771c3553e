using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using Approvals.Http.Errors;

namespace Approvals.Api.OpenApi;

/// <summary>The page to which the <c>type</c> of every problem points.</summary>
public static class ErrorsPage
{
    private static readonly string Html = Build();

    public static IResult Show() => Results.Content(Html, "text/html; charset=utf-8");

    private static string Build()
    {
        var rows = new StringBuilder();
        foreach (var kinds in ErrorKind.All.GroupBy(kind => kind.Code, StringComparer.Ordinal))
        {
            var (statuses, titles) = (string.Join("<br>", kinds.Select(kind => kind.Status)), string.Join("<br>", kinds.Select(kind => HtmlEncoder.Default.Encode(kind.Title))));
            rows.Append(CultureInfo.InvariantCulture, $"<tr id=\"{kinds.Key}\"><td>{statuses}</td><td><code>{kinds.Key}</code></td><td>{titles}</td></tr>");
        }

        return $"<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>Errors</title><h1>Errors</h1>"
            + $"<table><thead><tr><th>Status</th><th>Code</th><th>Meaning</th></tr></thead><tbody>{rows}</tbody></table></html>";
    }
}
