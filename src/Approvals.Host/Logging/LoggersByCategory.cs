using System.Collections.Concurrent;

namespace Approvals.Host.Logging;

/// <summary>
/// Keeps the logger of each category. Serilog makes a new one with caches of its own whenever it is asked, and the framework asks several times in each
/// request that it authenticates.
/// </summary>
internal sealed class LoggersByCategory(ILoggerFactory loggers) : ILoggerFactory
{
    private const string Hosting = "Microsoft.AspNetCore.Hosting.Diagnostics";

    private readonly ConcurrentDictionary<string, ILogger> known = new(StringComparer.Ordinal);

    public ILogger CreateLogger(string categoryName) => known.GetOrAdd(
        categoryName, static (name, inner) => name == Hosting ? new WithoutScopes(inner.CreateLogger(name)) : inner.CreateLogger(name), loggers);

    public void AddProvider(ILoggerProvider provider) => loggers.AddProvider(provider);

    public void Dispose() => loggers.Dispose();

    /// <summary>
    /// Skips the scope that the web server opens for every request, even if nothing is logged. The events of one request still share its trace id.
    /// </summary>
    private sealed class WithoutScopes(ILogger logger) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logger.IsEnabled(logLevel);

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            logger.Log(logLevel, eventId, state, exception, formatter);
    }
}
