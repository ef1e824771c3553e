using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Http.Errors;

namespace Approvals.Web.Errors;

/// <summary>The content of an error page.</summary>
/// <param name="Status">The HTTP status that the page shows; null where a number does not help the reader.</param>
/// <param name="Retry">The address for another attempt; null when another attempt does not help.</param>
public sealed record ErrorModel(int? Status, string Title, string Text, string? Retry = null)
{
    public string? TraceId { get; init; }

    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>The form that the page offers to submit again; null if there is none.</summary>
    public UnsentForm? Unsent { get; init; }

    /// <summary>The target of the link that leaves the page.</summary>
    public string ExitPath { get; init; } = "/";

    public string ExitLabel { get; init; } = "Go to inbox";

    public static ErrorModel Unknown { get; } = new(404, "Page not found", "Check the URL for typos. The page may also have moved.");

    /// <summary>For a script, which shows it beside what the person typed.</summary>
    public static ErrorModel SignedOut { get; } = new(401, "You've been signed out", "Sign in again in another tab, then try again here. Your text won't be lost.");

    /// <summary>For a browser that sent a form by itself, and shows this in place of the form.</summary>
    public static ErrorModel SignedOutOfForm { get; } = new(
        401, "You've been signed out", "Nothing was submitted. Sign in again in another tab, then go back and resubmit the form. Your text won't be lost.");

    public static ErrorModel SignedOutOf(UnsentForm form) => SignedOutOfForm with
    {
        Text = "Nothing was submitted, and this page keeps what you entered. Sign in again in another tab, then submit it from here.",
        Unsent = form,
    };

    public static ErrorModel FormExpired { get; } = new(400, "This form has expired", "Nothing was submitted. The form was open too long, or you signed in again after opening it. Go back, reload the page and try again.");

    public static ErrorModel NotSubmitted(string cause) => new(400, "This form couldn't be submitted", cause);

    /// <param name="limit">A sentence that states the limit.</param>
    /// <param name="form">The form's content; null if it was not kept.</param>
    public static ErrorModel TooLarge(string limit, UnsentForm? form)
    {
        var advice = form switch
        {
            null => "Use your browser's Back button to get your text back, then shorten it and submit it again.",
            { IsOnlyForCopying: true } => "Copy what you need from below, then go back and remove some entries.",
            _ => "Shorten your text below, then submit it again.",
        };
        return new(413, "This form is too large", $"Nothing was submitted. {limit} {advice}") { Unsent = form };
    }

    /// <summary>For a script, which leaves the text in its form.</summary>
    public static ErrorModel TooLargeInPlace(string limit) =>
        new(413, "This form is too large", $"Nothing was submitted. {limit} Shorten your text, then submit it again.");

    /// <summary>For a form of a page that one person opened, and that another one sent.</summary>
    public static ErrorModel OpenedAs(Principal before, Principal now) => new(
        400, $"You're now signed in as {now.Name}",
        $"You opened this page as {before.Name}, so nothing was submitted. Go back to copy any text you entered, then reload the page to continue as {now.Name}.");

    /// <param name="typed">The values that the form sent, so that the user can copy them.</param>
    public static ErrorModel RepeatedField(string field, IReadOnlyList<string> typed) =>
        new(400, "This form couldn't be submitted", $"{RepeatedFields.Describe(field)} Copy any text you entered, reload the form and submit it again.") { Errors = typed };

    public static ErrorModel NoApproval { get; } = new(
        404, Refusal.NotFound.Detail.TrimEnd('.'), "Check the link. If someone sent it to you, ask them to add you as an approver.");

    public static ErrorModel NotAllowed(string role) => new(403, "You don't have access to this page", $"This page requires the {role} role. Ask an operator for access.");

    public static ErrorModel Of(Problem problem, HttpContext context) => problem.Status switch
    {
        404 => NoApproval,
        503 when problem == Problems.CannotWrite => new(
            503, "Changes can't be saved",
            "The database cannot write, because its disk is full or it is read-only. No saved data has been lost. Contact an operator.",
            Address(context)),
        503 => new(503, "Service temporarily unavailable", "The database isn't responding. No saved data has been lost. Try again in a moment.", Address(context)),
        400 when HttpMethods.IsPost(context.Request.Method) && problem.Errors is not { Count: > 0 } => NotSubmitted(problem.Detail),
        // The page lists the errors of each field, so the detail would only repeat them.
        400 => new(400, "This URL contains an invalid value", problem.Errors is { Count: > 0 } ? "Correct the value or continue without it." : problem.Detail, context.Request.Path)
        {
            Errors = [.. (problem.Errors ?? new Dictionary<string, string[]>(StringComparer.Ordinal)).Select(error => $"{error.Key}: {string.Join(' ', error.Value)}")],
        },
        500 => new(500, "Something went wrong", "The error has been logged. If it happens again, contact an operator.", Address(context)) { TraceId = Problem.TraceIdOf(context) },
        _ when problem.Kind == ErrorKind.Expired => new(
            problem.Status, "This change can no longer be applied",
            "Its approval has expired or was revoked, or the proposed API key would already have expired. Propose the change again."),
        _ when problem.Kind == ErrorKind.IdempotencyKeyReused => NotSubmitted(RefusalText.KeyReused) with { Status = problem.Status },
        _ => new(problem.Status, problem.Kind.Title, problem.Detail),
    };

    private static string? Address(HttpContext context) =>
        HttpMethods.IsGet(context.Request.Method) ? context.Request.Path + context.Request.QueryString : null;
}
