using System.Text.Json.Nodes;
using Approvals.Application;
using Approvals.Application.Accounts;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Host.Configuration;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Approvals.Host.Auth;

/// <summary>
/// Prints a link that creates the first operator account, on each start until a person has signed in or voted. The link is the first
/// output, unless the database is late or the port is not known yet. It bypasses the log, because log entries may be sent elsewhere.
/// </summary>
public sealed class SetupLink(
    ServiceSettings settings, TextWriter output, Invitations invitations, Readiness readiness, IServer server,
    IHostApplicationLifetime lifetime, IConfiguration configuration, BackgroundLoop loop, TimeProvider time)
    : BackgroundService
{
    private readonly TaskCompletionSource done = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the link has been printed, or when it is known that there is none.</summary>
    public Task WhenDone => done.Task;

    /// <summary>Prints the link if the server's address is already known. The database must have its schema.</summary>
    public async Task TryPrintAsync(CancellationToken cancellationToken)
    {
        if (WhenDone.IsCompleted)
            return;
        if (!settings.Auth.LocalAccounts)
        {
            done.SetResult();
        }
        else if (ServerUrl.Of(settings.PublicUrl, ConfiguredAddresses()) is { } url)
        {
            try
            {
                await PrintAsync(url, cancellationToken);
            }
            catch (JournalException)
            {
                // ExecuteAsync tries again.
            }
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var registration = lifetime.ApplicationStarted.Register(started.SetResult);
        await Task.WhenAll(started.Task, readiness.WhenSchemaPrepared).WaitAsync(stoppingToken);
        if (WhenDone.IsCompleted)
            return;
        var url = ServerUrl.Of(settings.PublicUrl, server.Features.Get<IServerAddressesFeature>()?.Addresses ?? []) ?? ServerUrl.Fallback;
        await loop.RunAsync(nameof(SetupLink), token => PrintAsync(url, token), stoppingToken);
    }

    /// <summary>The addresses on which the server will listen, or none if they are known only after it has started.</summary>
    private string[] ConfiguredAddresses()
    {
        var addresses = configuration["urls"]?.Split(';', StringSplitOptions.RemoveEmptyEntries) ?? [];
        try
        {
            var isKnown = !configuration.GetSection("Kestrel:Endpoints").Exists()
                && addresses.All(text => BindingAddress.Parse(text).Port > 0);
            return isKnown ? addresses : [];
        }
        catch (FormatException)
        {
            // The web server reports the invalid address when it starts.
            return [];
        }
    }

    private async Task PrintAsync(string serverUrl, CancellationToken cancellationToken)
    {
        if (await invitations.IssueSetupLinkAsync(cancellationToken) is { } link)
            await output.WriteLineAsync(TextOf(serverUrl + link.Path));
        done.SetResult();
    }

    private string TextOf(string url)
    {
        var validity = $"It works once and expires in {Invitations.Lifetime.TotalHours:0} hours.";
        return settings.Logging.Format == LogFormat.Text
            ? $"To create the first operator account, open this setup link. {validity}\n\n    {url}\n"
            : new JsonObject
            {
                ["Timestamp"] = time.GetUtcNow(),
                ["Level"] = "Information",
                ["RenderedMessage"] = $"Open the setup link {url} to create the first operator account. {validity}",
            }.ToJsonString();
    }
}
