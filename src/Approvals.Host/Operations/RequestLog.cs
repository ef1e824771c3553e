using System.Diagnostics;
using Approvals.Api.Decisions;
using Approvals.Application.Journal;
using Approvals.Host.Configuration;
using Approvals.Http.Authentication;
using Serilog.Core;
using Serilog.Events;

namespace Approvals.Host.Operations;

/// <summary>
/// Logs one event for each request: failed and slow requests at Information or above, other ones at Debug. It logs the pattern of the route and not
/// the address, so that neither query strings nor paths that strangers type get into the log.
/// </summary>
public static class RequestLog
{
    public const string Template = "{Method} {Route} {Status} in {DurationMs} ms, caller {Caller}, approval {ApprovalId}, request {RequestId}";

    /// <summary>Operators set the level of these events by this name.</summary>
    private const string Category = "Serilog.AspNetCore.RequestLoggingMiddleware";

    /// <summary>Serilog's own middleware is not used, because it collects properties for every request, although hardly any is logged.</summary>
    public static void UseRequestLog(this WebApplication app)
    {
        var logger = app.Services.GetRequiredService<Serilog.ILogger>().ForContext(Constants.SourceContextPropertyName, Category);
        var options = app.Services.GetRequiredService<LoggingOptions>();
        var outage = app.Services.GetRequiredService<DatabaseOutage>();
        app.Use(async (context, next) =>
        {
            var (began, status) = (Stopwatch.GetTimestamp(), StatusCodes.Status500InternalServerError);
            try
            {
                await next(context);
                status = context.Response.StatusCode;
            }
            finally
            {
                var took = Stopwatch.GetElapsedTime(began);
                var isExplained = status == StatusCodes.Status503ServiceUnavailable && outage.IsOngoing;
                var level = isExplained ? LogEventLevel.Debug : LevelOf(context, took, options);
                if (logger.IsEnabled(level))
                    logger.Write(level, Template, ValuesOf(context, took, status));
            }
        });
    }

    /// <summary>The values for <see cref="Template"/>.</summary>
    public static object?[] ValuesOf(HttpContext context, TimeSpan took, int status) =>
    [
        context.Request.Method,
        (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "(none)",
        status,
        Math.Round(took.TotalMilliseconds, 2),
        context.GetCaller()?.Self.Text,
        Guid.TryParse(context.Request.RouteValues["id"] as string, out var id) ? id : null,
        context.TraceIdentifier,
    ];

    public static LogEventLevel LevelOf(HttpContext context, TimeSpan took, LoggingOptions options) => context.Response.StatusCode switch
    {
        // The usual case comes first, because the other checks search the request's features and headers.
        < 400 when took <= options.SlowRequest => LogEventLevel.Debug,
        _ when context.Features.Get<WarmUpMark>() is not null => LogEventLevel.Debug,
        // A failed health check is a correct answer. Its cause is logged where it happens.
        _ when context.Request.Path.StartsWithSegments("/health", StringComparison.OrdinalIgnoreCase) => LogEventLevel.Debug,
        // The caller of a gate chose these status codes, so they are no failures.
        _ when context.Response.Headers.ContainsKey(DecisionEndpoints.StatusHeader) => LogEventLevel.Debug,
        // A start that has to wait is not an error.
        StatusCodes.Status408RequestTimeout when context.Response.Headers.RetryAfter.Count > 0 => LogEventLevel.Debug,
        >= 500 => LogEventLevel.Warning,
        >= 400 => LogEventLevel.Information,
        // A WebSocket lasts for as long as its client is connected. Over HTTP/2 it has the method CONNECT and the status 200.
        StatusCodes.Status101SwitchingProtocols => LogEventLevel.Debug,
        _ when HttpMethods.IsConnect(context.Request.Method) => LogEventLevel.Debug,
        // A request that asked to wait was not slow.
        _ when took > options.SlowRequest && !context.Request.Query.ContainsKey("wait") => LogEventLevel.Information,
        _ => LogEventLevel.Debug,
    };
}
