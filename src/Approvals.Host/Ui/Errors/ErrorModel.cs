using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Host.Api.Binding;
using Approvals.Host.Api.Errors;

namespace Approvals.Host.Ui.Errors;

/// <summary>The content of an error page.</summary>
/// <param name="Status">The HTTP status that the page shows; null where a number does not help the reader.</param>
/// <param name="Retry">The address for another attempt; null when another attempt does not help.</param>
public sealed record ErrorModel(int? Status, string Title, string Text, string? Retry = null)
{
    public string? TraceId { get; init; }

    public IReadOnlyList<string> Errors { get; init; } = [];

    public static ErrorModel Unknown { get; } = new(404, "There is nothing here", "The address may be mistyped, or the page has moved.");

    /// <summary>For a script, which shows it beside what the person typed.</summary>
    public static ErrorModel SignedOut { get; } = new(401, "You are signed out", "Sign in again in another tab, then repeat this here: what you typed is kept.");

    /// <summary>For a browser that sent a form by itself, and shows this in place of the form.</summary>
    public static ErrorModel SignedOutOfForm { get; } = new(
        401, "You are signed out", "Nothing was done. Sign in again in another tab, then go back to the form and send it again: what you typed is still there.");

    public static ErrorModel FormExpired { get; } = new(400, "This form is no longer valid", "It was open for too long, or you have signed in again since. Go back, reload the page and send it again. Nothing was done.");

    /// <summary>For a form of a page that one person opened, and that another one sent.</summary>
    public static ErrorModel OpenedAs(Principal before, Principal now) => new(
        400, $"You are signed in as {now.Name} now",
        $"This page was opened as {before.Name}. Nothing was done under either name. What you typed is still there: go back to copy it, and reload the page to go on as {now.Name}.");

    /// <param name="typed">The values that the form sent, so that the user can copy them.</param>
    public static ErrorModel RepeatedField(string field, IReadOnlyList<string> typed) =>
        new(400, "This form cannot be accepted", $"{RepeatedFields.Describe(field)} Copy what you typed, reload the page with the form and send it again.") { Errors = typed };

    public static ErrorModel NoApproval { get; } = new(
        404, Refusal.NotFound.Detail.TrimEnd('.'), "Check the link. If someone sent it to you, ask them to add you to the approvers.");

    public static ErrorModel NotAllowed(string role) => new(403, "You may not open this page", $"It needs the role {role}. Whoever runs this service can give it to you.");

    public static ErrorModel Of(Problem problem, HttpContext context) => problem.Status switch
    {
        404 => NoApproval,
        503 => new(503, "The service cannot answer now", "The database does not respond. Nothing that was acknowledged is lost. Try again in a moment.", Address(context)),
        // The page lists the errors of each field, so the detail would only repeat them.
        400 => new(400, "This address holds a value that cannot be read", problem.Errors is { Count: > 0 } ? "Change it, or go on without it." : problem.Detail, context.Request.Path)
        {
            Errors = [.. (problem.Errors ?? new Dictionary<string, string[]>(StringComparer.Ordinal)).Select(error => $"{error.Key}: {string.Join(' ', error.Value)}")],
        },
        500 => new(500, "Something went wrong", "It was logged. If it happens again, tell whoever runs this service.", Address(context)) { TraceId = Problem.TraceIdOf(context) },
        _ => new(problem.Status, problem.Kind.Title, problem.Detail),
    };

    private static string? Address(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method) ? context.Request.Path + context.Request.QueryString : null;
}
