namespace Approvals.Http.Requests;

/// <summary>
/// Answers HEAD like GET, but without the body, because the framework does so only for routes that name HEAD. All routes that read accept HEAD, and no
/// route that changes something does.
/// </summary>
public static class HeadRequests
{
    private static readonly object Key = new();

    /// <summary>Also adds routing, because otherwise routing would run before this middleware and with the method HEAD.</summary>
    public static void UseHeadRequests(this WebApplication app)
    {
        app.Use((context, next) => HttpMethods.IsHead(context.Request.Method) ? AnswerAsync(context, next) : next(context));
        app.UseRouting();
    }

    /// <summary>True when the client wants no body. An answer that never ends must stop after its headers then.</summary>
    public static bool IsHeadOnly(this HttpContext context) => context.Items.ContainsKey(Key);

    private static async Task AnswerAsync(HttpContext context, RequestDelegate next)
    {
        var (method, body) = (context.Request.Method, context.Response.Body);
        context.Items[Key] = true;
        context.Request.Method = HttpMethods.Get;
        context.Response.Body = Stream.Null;
        try
        {
            await next(context);
        }
        finally
        {
            (context.Request.Method, context.Response.Body) = (method, body);
        }
    }
}
