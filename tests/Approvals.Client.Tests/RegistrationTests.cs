using System.Collections.Concurrent;
using System.Diagnostics;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Approvals.Client.Tests;

public sealed class RegistrationTests : IAsyncLifetime
{
    private FakeService service = null!;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task AddApprovalsClient_registers_one_client_with_address_key_and_the_handlers_of_the_application()
    {
        var services = new ServiceCollection();
        services.AddApprovalsClient(options => (options.Address, options.ApiKey) = (new Uri(service.Address, "below"), "ak_test")).AddHttpMessageHandler(() => new Tagging());
        await using var provider = services.BuildServiceProvider();
        var client = provider.GetRequiredService<ApprovalsClient>();
        client.ShouldBeSameAs(provider.GetRequiredService<ApprovalsClient>());
        await Should.ThrowAsync<ApprovalsException>(() => client.GetAsync(Guid.NewGuid()));
        var sent = service.Requests.ShouldHaveSingleItem();
        sent.Path.ShouldStartWith("/below/api/approvals/");
        sent.Headers["Authorization"].ShouldBe("Bearer ak_test");
        sent.Headers["Tag"].ShouldBe("7");
    }

    /// <summary>The .NET guide prints this registration.</summary>
    [Fact]
    public async Task Registration_of_the_manual_provides_the_interface()
    {
        var services = new ServiceCollection();
        var configuration = new Dictionary<string, string>(StringComparer.Ordinal) { ["Approvals:ApiKey"] = "ak_test" };
        services.AddApprovalsClient(options =>
        {
            options.Address = new Uri("https://approvals.example.com");
            options.ApiKey = configuration["Approvals:ApiKey"];
        });
        await using var provider = services.BuildServiceProvider();
        provider.GetRequiredService<IApprovalsClient>().ShouldBeOfType<ApprovalsClient>();
    }

    [Theory]
    [InlineData(null)]
    [InlineData("ftp://approvals.example.com")]
    [InlineData("relative")]
    public void AddApprovalsClient_without_a_usable_address_is_reported(string? address)
    {
        var services = new ServiceCollection();
        services.AddApprovalsClient(options => options.Address = address is null ? null : new Uri(address, UriKind.RelativeOrAbsolute));
        using var provider = services.BuildServiceProvider();
        Should.Throw<OptionsValidationException>(provider.GetRequiredService<ApprovalsClient>).Message.ShouldContain("Address");
    }

    [Fact]
    public async Task Calls_and_waits_belong_to_the_trace_of_the_caller()
    {
        var activities = new ConcurrentQueue<Activity>();
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == Telemetry.SourceName,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllData,
            ActivityStopped = activities.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        using var parent = new Activity("worker").Start();
        var client = new ApprovalsClient(service.Address);
        var approval = await client.CreateAsync(new CreateApproval { Title = "Deploy" });
        service.Decide(approval.Id, "approved");
        await client.WaitForDecisionAsync(approval.Id);
        service.Requests.ShouldAllBe(request => request.Headers["traceparent"].Contains(parent.TraceId.ToString()));
        var own = activities.Where(activity => activity.TraceId == parent.TraceId).ToList();
        own.Select(activity => activity.DisplayName).ShouldBe(["POST api/approvals", "approvals wait"]);
        own[1].GetTagItem("approvals.outcome").ShouldBe("approved");
    }

    private sealed class Tagging : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.Headers.Add("Tag", "7");
            return base.SendAsync(request, cancellationToken);
        }
    }
}
