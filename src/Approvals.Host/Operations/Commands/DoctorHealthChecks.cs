using Approvals.Api.Redeeming;
using Approvals.Application.Health;
using Approvals.Application.Journal;
using Approvals.Application.Signing;
using Approvals.Channels;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Configuration;
using Approvals.Host.Health;
using Approvals.Storage;
using Microsoft.AspNetCore.DataProtection;

namespace Approvals.Host.Operations.Commands;

/// <summary>Runs the server's health checks once, for <c>doctor</c>.</summary>
internal static class DoctorHealthChecks
{
    public static async Task<IReadOnlyList<Finding>> RunAsync(ServiceSettings settings, CancellationToken cancellationToken)
    {
        await using var services = ServicesOf(settings);
        var isMissing = settings.Database.IsFileMissing();
        var obstacle = FindSchemaObstacleAsync(services, settings, cancellationToken);
        return await Task.WhenAll(ServerChecks.For(settings).Select(async check =>
        {
            // The database check reports the obstacle itself, and decides whether it is an error.
            if (isMissing && (check.NeedsSchema || check.Code.StartsWith("database-", StringComparison.Ordinal)))
                return Finding.Skipped(check.Part, "there is no database") with { Code = check.Code };
            if (check.NeedsSchema && await obstacle is { } reason)
                return Finding.Skipped(check.Part, reason) with { Code = check.Code };
            var result = await check.RunAsync(services, settings, cancellationToken);
            return new Finding(SeverityOf(result.Status), check.Part, result.Text, check.RemedyFor(result)) { Code = check.Code };
        }));
    }

    private static ServiceProvider ServicesOf(ServiceSettings settings)
    {
        var services = new ServiceCollection().AddLogging().AddStorage(settings.Database).AddChannelHttpClient().AddKeyProtection(settings);
        // With a wrong key file, the framework would otherwise store a new key that the servers cannot read.
        services.AddDataProtection().DisableAutomaticKeyGeneration();
        services.AddSingleton<SigningKeys, ReceiptKeys>();
        services.AddPolicyChecks(settings);
        if (settings.RedeemingObstacle is null)
            services.AddSingleton<SigningKeys, TokenKeys>();
        return services.BuildServiceProvider();
    }

    private static async Task<string?> FindSchemaObstacleAsync(
        IServiceProvider services, ServiceSettings settings, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(settings.TimeLimits.Scale(CheckSchedule.Frequent.TimeLimit));
        try
        {
            var schema = await services.GetRequiredService<ISchema>().CompareAsync(limit.Token).WaitAsync(limit.Token);
            if (schema.Retirement is not null)
                return "the database is retired";
            return schema.Missing.Count > 0 ? "migrations are pending" : null;
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            return "the database cannot be read";
        }
    }

    private static Severity SeverityOf(CheckStatus status) => status switch
    {
        CheckStatus.Ok => Severity.Ok,
        CheckStatus.Warning => Severity.Warning,
        _ => Severity.Wrong,
    };
}
