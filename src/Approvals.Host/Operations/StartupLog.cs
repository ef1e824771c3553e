using Approvals.Actors.Cluster;

namespace Approvals.Host.Operations;

/// <summary>Logs the version and the warnings about the settings.</summary>
public sealed class StartupLog(IReadOnlyList<string> warnings, Node node, IHostEnvironment environment, ILoggerFactory loggers)
    : IHostedLifecycleService
{
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        var log = loggers.CreateLogger(environment.ApplicationName);
        log.LogInformation("Starting version {Version} as node {Node}", node.Version, node.Id);
        foreach (var warning in warnings)
            log.LogWarning("{Notice}", warning);
        return Task.CompletedTask;
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
