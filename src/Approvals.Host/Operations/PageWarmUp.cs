using Approvals.Application.Lifecycle;
using Approvals.Domain.Principals;
using Approvals.Web.Assets;

namespace Approvals.Host.Operations;

/// <summary>
/// Renders the everyday pages once, so that the first visitor does not wait for the compiler. The node is ready before this starts.
/// The pages show stored requests, because an empty list runs little of the code. Nothing is written.
/// </summary>
public sealed class PageWarmUp(PipelineAccessor accessor, Readiness readiness, IServiceProvider services, ILogger<PageWarmUp> log)
    : BackgroundService
{
    private static readonly Caller Reader = new(Principal.User("warm-up"), [], Roles.Approver | Roles.Auditor);

    /// <summary>The inbox also shows the page of its first request. The decided list does so when nothing is pending.</summary>
    private static readonly string[] Pages = ["/?tab=all", "/?tab=all&status=approved", "/history", "/deployments"];

    /// <summary>Why the warm-up failed; null if it did not.</summary>
    public Exception? Failure { get; private set; }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenWarm.WaitAsync(stoppingToken);
        try
        {
            var client = new WarmUpClient(await accessor.Pipeline, services.GetRequiredService<IServiceScopeFactory>(), Reader);
            foreach (var url in Pages.Concat(services.GetRequiredService<AssetStore>().Urls))
                await client.SendAsync(StatusCodes.Status200OK, HttpMethods.Get, url, body: null, stoppingToken);
        }
        catch (Exception fault)
        {
            Failure = fault;
            log.LogDebug("The warm-up of the pages ended early: {Reason}", fault.Message);
        }
    }
}
