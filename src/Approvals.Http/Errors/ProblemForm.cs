namespace Approvals.Http.Errors;

/// <summary>Metadata of a route whose callers read errors in a form of their own, whoever refuses the request: the endpoint, a limit, or the check of the credential.</summary>
/// <param name="AnswerTo">The answer to a request that has this problem. It is also called when the answer has begun.</param>
public sealed record ProblemForm(Func<HttpContext, Problem, IResult> AnswerTo);
