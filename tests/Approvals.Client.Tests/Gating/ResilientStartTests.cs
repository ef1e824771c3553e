using System.Collections.Concurrent;
using System.Net;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Client.Tests.Gating;

/// <summary>Many waiting starts under the standard resilience handler, whose circuit opens after too many responses with 408.</summary>
[Collection(WithService.Name)]
public sealed class ResilientStartTests(ServiceProcess service) : PolicyTests(service)
{
    private const int Count = 30;

    /// <summary>The statuses that the resilience handler sees.</summary>
    private readonly ConcurrentQueue<HttpStatusCode> statuses = new();

    [Theory]
    [InlineData("decision")]
    [InlineData("freeze")]
    [InlineData("run")]
    public async Task Waiting_causes_no_408(string obstacle)
    {
        await using var provider = Provide(services => services.AddHttpClient("own", http => http.BaseAddress = Address));
        var options = new ApprovalsClientOptions();
        Configure(options);
        var client = new ApprovalsClient(provider.GetRequiredService<IHttpClientFactory>().CreateClient("own"), options);

        await StartAllAsync(client, obstacle, runKeyOf: _ => null);
    }

    [Fact]
    public async Task Registered_client_hides_the_408_that_a_read_cannot_predict()
    {
        await using var provider = Provide(services => services.AddApprovalsClient(Configure));

        await StartAllAsync(provider.GetRequiredService<ApprovalsClient>(), "run", runKeyOf: id => $"run-{id}");
    }

    private async Task StartAllAsync(ApprovalsClient client, string obstacle, Func<Guid, string?> runKeyOf)
    {
        var (ids, remove) = await PrepareAsync(obstacle);
        var starts = ids.Select(id => client.StartAsync(id, runKeyOf(id))).ToList();
        await Eventually.Async(() => Lines.Count >= Count);

        (await client.CreateAsync(Request)).Status.ShouldBe(ApprovalStatus.Pending);
        starts.ShouldAllBe(start => !start.IsCompleted);
        await remove();

        await Task.WhenAll(starts).WaitAsync(Eventually.DefaultDeadline);
        statuses.ShouldNotContain(HttpStatusCode.RequestTimeout);
    }

    /// <returns>Requests whose starts have to wait, and a function that removes the obstacle.</returns>
    private async Task<(Guid[] Ids, Func<Task> Remove)> PrepareAsync(string obstacle)
    {
        var requester = Requester();
        var groups = Enumerable.Range(0, Count).Select(number => Request with { Concurrency = $"service-{number}" }).ToList();
        var running = obstacle == "run" ? await CreateAllAsync() : [];
        await ApproveAllAsync(running);
        await Task.WhenAll(running.Select(id => requester.StartReportingResultAsync(id)));
        var ids = await CreateAllAsync();
        if (obstacle == "decision")
            return (ids, () => ApproveAllAsync(ids));
        await ApproveAllAsync(ids);
        if (obstacle == "freeze")
            return (ids, await FreezeAsync());
        return (ids, () => Task.WhenAll(running.Select(id => requester.ReportResultAsync(id, new(ResultOutcome.Succeeded)))));

        Task<Guid[]> CreateAllAsync() => Task.WhenAll(groups.Select(async request => (await requester.CreateAsync(request)).Id));

        Task ApproveAllAsync(Guid[] pending) => Task.WhenAll(pending.Select(id => Ann.ApproveAsync(id)));
    }

    private ServiceProvider Provide(Func<IServiceCollection, IHttpClientBuilder> add)
    {
        var services = new ServiceCollection();
        var http = add(services);
        http.AddStandardResilienceHandler();
        http.AddHttpMessageHandler(() => new Recorder(statuses));
        return services.BuildServiceProvider();
    }

    private void Configure(ApprovalsClientOptions options)
    {
        options.Address = Address;
        options.ApiKey = ServiceProcess.TokenOf(Name, "requester");
        options.MaxDelay = TimeSpan.FromSeconds(1);
        options.OnWait = Lines.Enqueue;
    }

    private sealed class Recorder(ConcurrentQueue<HttpStatusCode> statuses) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            statuses.Enqueue(response.StatusCode);
            return response;
        }
    }
}
