using Microsoft.AspNetCore.Http;

namespace Approvals.Client.Tests.Support;

/// <summary>What the fake service does wrong with one request.</summary>
/// <param name="Before">True when the request has no effect; false when it has its effect and only the answer is replaced.</param>
internal sealed record Misbehaviour(bool Before, Func<HttpContext, Task> DoAsync)
{
    public static Misbehaviour None { get; } = new(false, _ => Task.CompletedTask);

    public static Misbehaviour Drop(bool before = true) => new(before, context =>
    {
        context.Abort();
        return Task.CompletedTask;
    });

    /// <summary>The beginning of an answer that has neither a length nor chunks, as from a proxy that loses the service.</summary>
    public static Misbehaviour Cut() => WithoutLength("application/json", """{"id":"0198""", before: false);

    /// <summary>200 with a body that has neither a length nor chunks.</summary>
    public static Misbehaviour WithoutLength(string contentType, string body, bool before = true) => new(before, context =>
    {
        context.Response.StatusCode = StatusCodes.Status200OK;
        context.Response.ContentType = contentType;
        // With an encoding other than chunks, Kestrel ends the body by closing the connection.
        context.Response.Headers.TransferEncoding = "identity";
        return context.Response.WriteAsync(body);
    });

    /// <summary>200 with a page, as a proxy answers that wants its user to sign in.</summary>
    public static Misbehaviour Page() => new(true, context =>
    {
        context.Response.ContentType = "text/html";
        return context.Response.WriteAsync("<!DOCTYPE html><title>Sign in to the network</title>");
    });

    /// <summary>Leads elsewhere, as a balancer does from http to https.</summary>
    /// <param name="root">What comes before the path of the request there.</param>
    public static Misbehaviour Redirect(string root, int status = StatusCodes.Status308PermanentRedirect) => new(true, context =>
    {
        context.Response.StatusCode = status;
        context.Response.Headers.Location = $"{root}{context.Request.Path}{context.Request.QueryString}";
        return Task.CompletedTask;
    });

    public static Misbehaviour Answer(int status, string? code = null, string? retryAfter = null, bool before = true) => new(before, async context =>
    {
        context.Response.StatusCode = status;
        if (retryAfter is not null)
            context.Response.Headers.RetryAfter = retryAfter;
        if (code is null)
            return;
        context.Response.ContentType = "application/problem+json";
        await context.Response.WriteAsync(Some.Problem(status, code, "As planned.").ToJsonString());
    });
}
