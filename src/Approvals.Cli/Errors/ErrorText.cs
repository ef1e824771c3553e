using System.Net;
using System.Text.Json;
using Approvals.Cli.Output;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Errors;

/// <summary>Says in one line what went wrong and what to do.</summary>
internal static class ErrorText
{
    /// <summary>The server's general advice about an unavailable policy. The field's list of available policies replaces it.</summary>
    private static readonly string[] GeneralPolicyAdvice =
        [" A policy can limit who can request.", " Check the name, or ask an operator for access."];

    /// <summary>Explains a failed call in one sentence, followed by one remedy.</summary>
    public static string Of(ApprovalsException failure, ErrorContext context) => failure switch
    {
        { Code: ErrorCodes.TokenUnavailable } => OnOneLine(failure.Message),
        { Status: null } => Unreachable(failure, context),
        { Status: HttpStatusCode.Unauthorized } => TokenError.Describe(OnOneLine(failure.Message), context),
        { Status: HttpStatusCode.NotFound, Problem: null } =>
            $"{context.Server} is not an Approvals server, or is older than version 0.8.0. {UrlRemedy(context)}",
        { Problem: { Errors.Count: > 0 } problem } => OfFields(problem, context),
        _ => $"{OnOneLine(failure.Message)} {RemedyOf(failure, context)}".TrimEnd(),
    };

    /// <summary>Names the fields of a file that the server refused. No option can correct them.</summary>
    public static string OfFile(string path, ApprovalsException failure, Terminal terminal)
    {
        var errors = failure.Problem?.Errors;
        var message = errors is { Count: > 0 } ? FieldErrors.Describe(errors, parsed: null) : OnOneLine(failure.Message);
        return $"{path}: {WithCode(message, failure, terminal)}";
    }

    /// <summary>Adds the server's error code: first for a script, and last for a person at a terminal.</summary>
    public static string WithCode(string message, ApprovalsException failure, Terminal terminal) => failure switch
    {
        { Status: null } or { Code: ErrorCodes.TokenUnavailable } or { Status: HttpStatusCode.NotFound, Problem: null } => message,
        _ when !terminal.IsErrorTerminal => $"{failure.Code}: {message}",
        { Problem: null } => message,
        _ => $"{message} ({failure.Code})",
    };

    /// <summary>What is wrong with a text that is no JSON, and in which line.</summary>
    public static string Of(JsonException fault)
    {
        if (fault.Message.StartsWith("The input does not contain any JSON tokens", StringComparison.Ordinal))
            return "the input is empty.";
        // The reader adds its position to the message in a form for programmers.
        var end = fault.Message.IndexOf(fault.Path is null ? " LineNumber: " : " Path: ", StringComparison.Ordinal);
        var message = end < 0 ? fault.Message : fault.Message[..end];
        return OnOneLine(fault.LineNumber is { } line ? $"line {line + 1}: {message}" : message);
    }

    /// <summary>Joins the lines, and adds a missing period. A final URL gets none, because the period would become a part of it.</summary>
    public static string OnOneLine(string text)
    {
        var line = string.Join(' ', text.Split((char[]?)['\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        var endsWithUrl = line[(line.LastIndexOf(' ') + 1)..].Contains("://", StringComparison.Ordinal);
        return line.Length == 0 || endsWithUrl || line[^1] is '.' or '?' or '!' ? line : line + ".";
    }

    private static string Unreachable(ApprovalsException failure, ErrorContext context)
    {
        if (TlsFailure.Explain(failure.InnerException) is { } handshake)
            return $"Cannot reach {context.Server}: {OnOneLine(handshake)}";
        return $"Cannot reach {context.Server}: {OnOneLine(Innermost(failure).Message)} {UrlRemedy(context)}";
    }

    private static string UrlRemedy(ErrorContext context) => context.UrlSource is null
        ? "Set APPROVALS_URL or --url to the URL of a running server."
        : $"Check that {context.UrlSource} is the URL of a running server.";

    private static string OfFields(Problem problem, ErrorContext context)
    {
        var errors = problem.Errors!;
        if (problem.Code == ErrorCodes.PolicyViolation && errors.ContainsKey("initiator"))
            return InitiatorError.Describe(problem.Detail ?? "", context);
        if (problem.Code != ErrorCodes.PolicyViolation || !errors.TryGetValue("policy", out var advice))
            return FieldErrors.Describe(errors, context.Parsed);

        var cause = problem.Detail ?? "";
        foreach (var sentence in GeneralPolicyAdvice)
            cause = cause.Replace(sentence, "", StringComparison.Ordinal);
        var message = $"{cause} {string.Join(' ', advice)}";
        return FieldErrors.Describe(new Dictionary<string, string[]>(StringComparer.Ordinal) { ["policy"] = [message] }, context.Parsed);
    }

    /// <returns>An empty string if the server's message needs no addition.</returns>
    private static string RemedyOf(ApprovalsException failure, ErrorContext context) => failure switch
    {
        { Code: ErrorCodes.Forbidden } when !context.IsPersonal && Mentions(failure, "approver role") =>
            "To vote as yourself, run 'approvals login --allow vote'.",
        { Code: ErrorCodes.Forbidden } when context.IsPersonal && NeedsAdministration(failure) =>
            "If you have that role, run 'approvals login --allow admin'.",
        { Code: ErrorCodes.SignInRequired } when !Mentions(failure, "approvals login") =>
            "Use the request page, or sign in again in your browser and then run 'approvals login --allow vote'.",
        { RetryAfter: { } after } when !Mentions(failure, "Try again") => $"Try again in {Math.Ceiling(after.TotalSeconds)} s.",
        { Code: ErrorCodes.Forbidden } => "If the cause is a missing role, check yours with 'approvals whoami'.",
        _ when Mentions(failure, "The approval does not exist") => "Run 'approvals list' or 'approvals history' to see your requests.",
        _ => "",
    };

    private static bool NeedsAdministration(ApprovalsException failure) =>
        Mentions(failure, "operator role") || Mentions(failure, "auditor role");

    private static bool Mentions(ApprovalsException failure, string words) => failure.Message.Contains(words, StringComparison.Ordinal);

    private static Exception Innermost(Exception exception) => exception.InnerException is { } inner ? Innermost(inner) : exception;
}
