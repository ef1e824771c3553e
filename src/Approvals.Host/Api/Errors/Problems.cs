using System.Data.Common;
using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Domain;
using Microsoft.AspNetCore.Antiforgery;

namespace Approvals.Host.Api.Errors;

/// <summary>Turns refusals and exceptions into error answers. No other class does this.</summary>
public static class Problems
{
    /// <summary>The SQLSTATE of a statement that PostgreSQL ended because its time was over.</summary>
    private const string QueryCanceled = "57014";

    public static Problem Of(Refusal refusal, Approval? approval) => new(
        KindOf(refusal.Code), refusal.Detail, refusal.Errors,
        refusal.Code is RefusalCode.AlreadyDecided or RefusalCode.IdempotencyKeyReused ? approval : null);

    public static Problem Of(Exception failure) => failure switch
    {
        ProblemException refused => refused.Problem,
        _ when IsOutOfTime(failure) =>
            new(ErrorKind.Unavailable, "The database took too long. Repeat the same request; ask a list or a report for less, with more filters or a shorter span of time.") { RetryAfter = 2 },
        JournalUnavailableException => new(ErrorKind.Unavailable, "The database does not answer; whether this request had an effect is not known. Repeat the same request.") { RetryAfter = 2 },
        JournalOverloadedException => Overloaded,
        OlderVersionException => new(ErrorKind.Unavailable, failure.Message) { RetryAfter = 5 },
        BadHttpRequestException { StatusCode: 413 } => TooLarge,
        // Antiforgery reads the form to find its token, and the form may be malformed.
        AntiforgeryValidationException => new(ErrorKind.InvalidRequest, "The form cannot be read."),
        BadHttpRequestException bad => new(ErrorKind.InvalidRequest, bad.Message),
        _ => new(ErrorKind.Internal, "The failure was logged under the trace id."),
    };

    /// <summary>True when the database ended a query because its time was over.</summary>
    public static bool IsOutOfTime(Exception failure) => failure is JournalUnavailableException { InnerException: DbException { SqlState: QueryCanceled } };

    public static Problem Overloaded { get; } = new(ErrorKind.Unavailable, "Too much is waiting already; nothing was done.") { RetryAfter = 1 };

    public static Problem TooLarge { get; } = new(ErrorKind.TooLarge, $"A body has at most {Binding.BodyReader.MaxBytes} bytes.");

    public static Problem UnsupportedMediaType { get; } = new(ErrorKind.UnsupportedMediaType, "Send the body as application/json in UTF-8.");

    public static Problem CompressedBody { get; } = new(ErrorKind.UnsupportedMediaType, "Send the body as it is, without Content-Encoding.");

    public static Problem MethodNotAllowed { get; } = new(ErrorKind.MethodNotAllowed, "The header Allow names the methods that this address knows.");

    public static Problem Unauthenticated { get; } = new(ErrorKind.Unauthenticated, "Send an API key or a token as Authorization: Bearer.");

    public static Problem Undated { get; } = new(
        ErrorKind.Unauthenticated, "An operator has signed this person out, and the token does not say whether it was issued before or after that: use one with the claim iat.");

    public static Problem HasLeft { get; } = new(ErrorKind.Unauthenticated, "The company's directory says that this person has left, so that no credential of theirs counts any more.");

    public static Problem CredentialUnknown { get; } = new(ErrorKind.Unavailable, "The database does not answer, so that the credential cannot be checked; nothing was done.") { RetryAfter = 2 };

    public static Problem CrossSite { get; } = new(ErrorKind.Forbidden, "A cookie counts here only for requests that this service's own pages send.");

    public static Problem NotFound { get; } = Of(Refusal.NotFound, null);

    public static Problem KeyReused { get; } = Of(Refusal.KeyReused, null);

    private static ErrorKind KindOf(RefusalCode code) => code switch
    {
        RefusalCode.NotFound => ErrorKind.NotFound,
        RefusalCode.Forbidden => ErrorKind.Forbidden,
        RefusalCode.NotAnApprover => ErrorKind.NotAnApprover,
        RefusalCode.SelfApproval => ErrorKind.SelfApproval,
        RefusalCode.PolicyViolation => ErrorKind.PolicyViolation,
        RefusalCode.IdempotencyKeyReused => ErrorKind.IdempotencyKeyReused,
        RefusalCode.VersionMismatch => ErrorKind.VersionMismatch,
        RefusalCode.AlreadyDecided => ErrorKind.AlreadyDecided,
        RefusalCode.NotDecided => ErrorKind.NotDecided,
        RefusalCode.TooMany => ErrorKind.TooMany,
        RefusalCode.AlreadyVoted => ErrorKind.AlreadyVoted,
        RefusalCode.StageNotOpen => ErrorKind.StageNotOpen,
        RefusalCode.DelegationRefused => ErrorKind.DelegationRefused,
        RefusalCode.CommentRequired => ErrorKind.CommentRequired,
        RefusalCode.InvalidInputs => ErrorKind.InvalidInputs,
        RefusalCode.AlreadyCollected => ErrorKind.AlreadyCollected,
        RefusalCode.NotApproved => ErrorKind.NotApproved,
        RefusalCode.AlreadyRedeemed => ErrorKind.AlreadyRedeemed,
        RefusalCode.ContextMismatch => ErrorKind.ContextMismatch,
        RefusalCode.Expired => ErrorKind.Expired,
        RefusalCode.Erased => ErrorKind.Erased,
        RefusalCode.InvalidRequest => ErrorKind.InvalidRequest,
        _ => ErrorKind.Internal,
    };
}
