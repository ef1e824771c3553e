using Approvals.Api.Decisions;
using Approvals.Host.Configuration;
using Approvals.Http.Authentication;
using Serilog;
using Serilog.AspNetCore;
using Serilog.Events;

namespace Approvals.Host.Operations;

/// <summary>
/// Logs one event for each request: failed and slow requests at Information or above, other ones at Debug. It logs the pattern of the route and not
/// the address, so that neither query strings nor paths that strangers type get into the log.
/// </summary>
public static class RequestLog
{
    public const string Template = "{Method} {Route} {Status} in {DurationMs} ms, caller {Caller}, approval {ApprovalId}, request {RequestId}";

    public static void UseRequestLog(this WebApplication app) => app.UseSerilogRequestLogging(
        log => Configure(log, app.Services.GetRequiredService<Serilog.ILogger>(), app.Services.GetRequiredService<LoggingOptions>()));

    public static void Configure(RequestLoggingOptions log, Serilog.ILogger logger, LoggingOptions options)
    {
        log.Logger = logger;
        log.MessageTemplate = Template;
        log.GetLevel = (context, elapsed, _) => LevelOf(context, TimeSpan.FromMilliseconds(elapsed), options);
        log.GetMessageTemplateProperties = (context, _, elapsed, status) =>
        [
            Property("Method", context.Request.Method),
            Property("Route", (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "(none)"),
            Property("Status", status),
            Property("DurationMs", Math.Round(elapsed, 2)),
            Property("Caller", context.GetCaller()?.Self.Text),
            Property("ApprovalId", Guid.TryParse(context.Request.RouteValues["id"] as string, out var id) ? id : null),
            Property("RequestId", context.TraceIdentifier),
        ];
    }

    private static LogEventLevel LevelOf(HttpContext context, TimeSpan took, LoggingOptions options) => context.Response.StatusCode switch
    {
        _ when context.Features.Get<WarmUpMark>() is not null => LogEventLevel.Debug,
        // A failed health check is a correct answer. Its cause is logged where it happens.
        _ when context.Request.Path.StartsWithSegments("/health", StringComparison.OrdinalIgnoreCase) => LogEventLevel.Debug,
        // The caller of a gate chose these status codes, so they are no failures.
        _ when context.Response.Headers.ContainsKey(DecisionEndpoints.StatusHeader) => LogEventLevel.Debug,
        >= 500 => LogEventLevel.Warning,
        >= 400 => LogEventLevel.Information,
        // A WebSocket lasts for as long as its client is connected. Over HTTP/2 it has the method CONNECT and the status 200.
        StatusCodes.Status101SwitchingProtocols => LogEventLevel.Debug,
        _ when HttpMethods.IsConnect(context.Request.Method) => LogEventLevel.Debug,
        // A request that asked to wait was not slow.
        _ when took > options.SlowRequest && !context.Request.Query.ContainsKey("wait") => LogEventLevel.Information,
        _ => LogEventLevel.Debug,
    };

    private static LogEventProperty Property(string name, object? value) => new(name, new ScalarValue(value));
}
