using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Support.Api;

internal sealed class CollectingLog(LogLevel minimum = LogLevel.Warning) : ILoggerProvider, ILogger
{
    public ConcurrentQueue<(LogLevel Level, string Text, Exception? Failure)> Lines { get; } = new();

    public IEnumerable<string> Errors => Lines.Where(line => line.Level >= LogLevel.Error).Select(line => line.Text);

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= minimum;

    public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel))
            Lines.Enqueue((logLevel, formatter(state, exception), exception));
    }

    public void Dispose()
    {
        // The lines stay, because tests read them after the host is disposed.
    }
}
