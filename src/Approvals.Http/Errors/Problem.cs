using System.Diagnostics;
using System.Globalization;
using Approvals.Domain;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Http.RateLimiting;
using Approvals.Http.Requests;

namespace Approvals.Http.Errors;

/// <summary>
/// An error answer as a problem document (RFC 9457). ProblemDetails of the framework is not used, because our members <c>code</c> and <c>approval</c> would
/// have no schema.
/// </summary>
/// <param name="Approval">The approval with its decision, with <c>already-decided</c>; what the key did before, with <c>idempotency-key-reused</c>, if the service knows it.</param>
public sealed record Problem(ErrorKind Kind, string Detail, IReadOnlyDictionary<string, string[]>? Errors = null, Approval? Approval = null) : IResult
{
    public const string ContentType = "application/problem+json";

    /// <summary>Seconds.</summary>
    public int? RetryAfter { get; init; }

    /// <summary>Replaces the status of the error kind. A gate answers 410 instead of 404 for an unknown approval.</summary>
    public int? OtherStatus { get; init; }

    /// <summary>The limit that the caller has used up; null for errors that are not about one.</summary>
    public RateLimitPolicy? Limit { get; init; }

    /// <inheritdoc cref="ProblemDocument.AppliesItself"/>
    public bool AppliesItself { get; init; }

    /// <inheritdoc cref="ProblemDocument.Running"/>
    public Guid? Running { get; init; }

    /// <summary>The path of the page that solves the problem. Its URL ends the detail and each field's messages.</summary>
    public string? RemedyPage { get; init; }

    public int Status => OtherStatus ?? Kind.Status;

    public Task ExecuteAsync(HttpContext httpContext)
    {
        if (httpContext.GetEndpoint()?.Metadata.GetMetadata<ProblemForm>() is { } other)
            return other.AnswerTo(httpContext, this).ExecuteAsync(httpContext);
        var response = httpContext.Response;
        response.StatusCode = Status;
        if (Kind == ErrorKind.Unauthenticated)
            response.Headers.WWWAuthenticate = "Bearer";
        // The rest of the body is not read, so the next request needs another connection.
        if (Kind == ErrorKind.TooLarge && HttpProtocol.IsHttp11(httpContext.Request.Protocol))
            response.Headers.Connection = "close";
        if (RetryAfter is { } seconds)
            response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        Limit?.AddTo(response.Headers, left: 0, RetryAfter);
        if (IsShownAsPage(httpContext.Request) && httpContext.RequestServices.GetService<IUnavailablePage>() is { } page)
            return page.WriteAsync(httpContext, this);
        return JsonAnswer.WriteAsync(httpContext, ContentType, Document(httpContext));
    }

    /// <summary>The body of the answer to this request.</summary>
    public ProblemDocument Document(HttpContext httpContext) => new()
    {
        Type = httpContext.Links().To(Kind.Type),
        Title = Kind.Title,
        Status = Status,
        Detail = WithLink(DetailFor(httpContext), httpContext),
        Code = Kind.Code,
        TraceId = TraceIdOf(httpContext),
        Errors = ErrorsFor(httpContext),
        Approval = Approval is null ? null : httpContext.StartCheck().ViewOf(Approval),
        AppliesItself = AppliesItself ? true : null,
        Running = Running,
    };

    private bool IsShownAsPage(HttpRequest request) => Kind == ErrorKind.Unavailable && request.IsPageRequest() && request.HasValidHost();

    private Dictionary<string, string[]>? ErrorsFor(HttpContext context)
    {
        if (Errors is not { Count: > 0 })
            return null;
        return Errors.ToDictionary(
            field => field.Key, field => Array.ConvertAll(field.Value, message => WithLink(message, context)), StringComparer.Ordinal);
    }

    private string WithLink(string text, HttpContext context) =>
        RemedyPage is null ? text : $"{text.TrimEnd('.')}: {context.Links().To(RemedyPage, context.Request)}";

    private string DetailFor(HttpContext context) => ReferenceEquals(this, Problems.Unauthenticated)
        ? context.Features.Get<RefusedApiKey>()?.Detail ?? context.Features.Get<RefusedWorkloadToken>()?.Detail ?? Detail
        : Detail;

    public static string TraceIdOf(HttpContext context) => Activity.Current?.TraceId.ToHexString() ?? context.TraceIdentifier;
}
