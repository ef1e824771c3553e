using Microsoft.Playwright;

namespace Approvals.Ui.Tests.Support;

internal static class FormResponse
{
    /// <summary>True for the response to a form that the user sent. Pages also post in the background, to mark a request as read.</summary>
    public static bool Matches(IResponse response) =>
        response.Request.Method == "POST" && !response.Request.Headers.ContainsKey("x-background");
}
