using System.Security.Cryptography;
using Approvals.Application.Journal;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Microsoft.AspNetCore.Antiforgery;
using ModelContextProtocol;
using Serilog;
using Serilog.Core;
using Serilog.Events;
using Serilog.Extensions.Logging;
using Serilog.Formatting;
using Serilog.Formatting.Json;

namespace Approvals.Host.Logging;

public static class LoggingSetup
{
    /// <summary>Writes structured events to the console. Their levels come from the section <c>Serilog:MinimumLevel</c>.</summary>
    public static void AddStructuredLogging(this WebApplicationBuilder builder, LoggingOptions options)
    {
        builder.Services.AddSingleton(options);
        var outage = new DatabaseOutage();
        builder.Services.AddSingleton(outage);
        var logger = CreateLogger(builder.Configuration, options, outage);
        builder.Services.AddSerilog(logger, dispose: true);
        builder.Services.AddSingleton<ILoggerFactory>(_ => new LoggersByCategory(new SerilogLoggerFactory(logger, dispose: true)));
    }

    private static Logger CreateLogger(
        IConfiguration configuration, LoggingOptions options, DatabaseOutage outage) => new LoggerConfiguration()
        .MinimumLevel.Information()
        .MinimumLevel.Override("Microsoft", LogEventLevel.Warning)
        // The request log has the calls of tools already. Warnings are only about malformed and cancelled calls, and any caller can send those.
        .MinimumLevel.Override("ModelContextProtocol", LogEventLevel.Error)
        .MinimumLevel.Override("Microsoft.Hosting.Lifetime", LogEventLevel.Information)
        // Hides the warning that the keys of the cookies are unencrypted in the database, because our own warning says which setting changes that.
        .MinimumLevel.Override("Microsoft.AspNetCore.DataProtection.KeyManagement", LogEventLevel.Error)
        // Hides the warning about forms without our cookie, because any stranger can send one. The refusal is in the request log.
        .MinimumLevel.Override("Microsoft.AspNetCore.Antiforgery", LogEventLevel.Error)
        .ReadFrom.Configuration(configuration, FrameworkSettings.LogReader)
        // The last line of the process says why it did not start. The host's stack trace before that line would only hide it.
        .Filter.ByExcluding(entry => entry.Exception is StartRefusedException || IsFailedStart(entry))
        // The library logs the call of an unknown tool as an error of the service.
        .Filter.ByExcluding(entry => entry.Exception is McpProtocolException)
        // After a key is lost, every browser sends a form cookie that cannot be decrypted. The framework replaces the cookie.
        .Filter.ByExcluding(entry => entry.Exception is AntiforgeryValidationException { InnerException: CryptographicException })
        .Filter.ByExcluding(entry => outage.Explains(entry.Exception, ReasonOf(entry)))
        .Enrich.FromLogContext()
        .Enrich.With(new WithoutPath())
        .WriteTo.Console(FormatterOf(options.Format))
        .CreateLogger();

    private static string? ReasonOf(LogEvent entry) => (entry.Properties.GetValueOrDefault("Reason") as ScalarValue)?.Value as string;

    private static bool IsFailedStart(LogEvent entry) =>
        entry is { MessageTemplate.Text: "Hosting failed to start", Exception: { } fault } && (fault is OperationCanceledException || StartupErrors.LinesOf(fault) is not null);

    /// <summary>Removes the path that the web server adds to each event of a request, because the paths of links in mails are secrets.</summary>
    public sealed class WithoutPath : ILogEventEnricher
    {
        public void Enrich(LogEvent logEvent, ILogEventPropertyFactory propertyFactory) => logEvent.RemovePropertyIfPresent("RequestPath");
    }

    private static ITextFormatter FormatterOf(LogFormat format) =>
        format == LogFormat.Text ? new PlainTextFormatter() : new JsonFormatter(renderMessage: true);
}
