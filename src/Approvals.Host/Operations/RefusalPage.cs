using System.Net;

namespace Approvals.Host.Operations;

/// <summary>
/// Tells a person in a browser why a call was refused, without the database or the page renderer. The scripts of the other pages look
/// for the class <c>error</c>, show the heading and the text, and keep what the person typed.
/// </summary>
internal static class RefusalPage
{
    public static Task WriteAsync(HttpContext context, int status, string title, string text)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/html; charset=utf-8";
        var heading = WebUtility.HtmlEncode(title);
        var page = "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">"
            + $"<title>{heading}</title>"
            + $"<main><section class=\"error\"><h1>{heading}</h1><p>{WebUtility.HtmlEncode(text)}</p></section></main></html>";
        return context.Response.WriteAsync(page, context.RequestAborted);
    }
}
