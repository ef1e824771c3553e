using System.Collections.Concurrent;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Gating;

/// <summary>The start loop with outages and proxies. The server is a fake, so that each fault occurs at an exact step.</summary>
public sealed class StartFaultTests : IAsyncLifetime
{
    private const int LongOutage = 8;

    private static readonly CreateApproval Request = new() { Title = "Deploy" };

    private readonly ConcurrentQueue<string> lines = new();
    private FakeService service = null!;
    private ApprovalsClient client = null!;

    private IEnumerable<string> Routes => service.Requests.Select(request => request.Path.Split('/').ElementAtOrDefault(4) ?? "read");

    public async Task InitializeAsync()
    {
        service = await FakeService.StartAsync();
        client = service.Client(new ApprovalsClientOptions { MaxDelay = TimeSpan.FromMilliseconds(1), OnWait = lines.Enqueue });
    }

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Successful_start_is_a_read_and_a_start_that_names_the_version()
    {
        await client.StartAsync(await ApprovedAsync());
        Routes.ShouldBe(["read", "start"]);
        service.Requests.Last().Headers["User-Agent"].ShouldMatch(@"^approvals-dotnet/\d+\.\d+\.\d+$");
    }

    [Fact]
    public async Task Ask_waits_for_a_server_that_is_down_when_it_begins()
    {
        Plan(LongOutage, Misbehaviour.Answer(503));
        var ask = client.AskAsync(Request);
        service.Decide(await service.PolledApprovalAsync(), "approved");
        var approval = await ask;
        lines.First().ShouldStartWith("Waiting for the server: ");
        lines.Skip(1).ShouldBe([$"Waiting for group:security until 2026-01-31 09:30:00Z: {service.Address}approvals/{approval.Id}"]);
    }

    [Theory]
    [InlineData(404, 1)]
    [InlineData(503, 12)]
    public async Task Ask_gives_up_if_no_request_can_be_created(int status, int attempts)
    {
        Plan(100, Misbehaviour.Answer(status));
        await Should.ThrowAsync<ApprovalsException>(() => client.AskAsync(Request));
        service.Requests.Count.ShouldBe(attempts);
    }

    [Fact]
    public async Task Start_outlasts_an_outage_with_the_same_key()
    {
        var id = await ApprovedAsync();
        PlanForStart(LongOutage, Misbehaviour.Answer(503));
        await client.StartAsync(id);
        service.Requests.Last().Key.ShouldBe(service.Requests.First(request => request.Method == "POST").Key);
        lines.ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Any_408_with_a_code_is_a_wait()
    {
        var id = await ApprovedAsync();
        PlanForStart(1, Misbehaviour.Answer(408, "in-progress"));
        await client.StartAsync(id);
        Routes.ShouldBe(["read", "start", "decision", "read", "start"]);
        lines.ShouldBe(["As planned."]);
    }

    [Fact]
    public async Task Success_without_the_status_header_starts_nothing()
    {
        var id = await ApprovedAsync();
        service.FixedAnswers[$"/api/approvals/{id}/start"] = Some.Decided(Some.Pending(), "approved", reason: null);
        (await Should.ThrowAsync<ApprovalsException>(() => client.StartAsync(id))).Message.ShouldContain("Approval-Status");
    }

    [Fact]
    public async Task Sign_in_page_of_a_proxy_starts_nothing()
    {
        var id = (await client.CreateAsync(Request)).Id;
        service.Decide(id, "rejected");
        PlanForStart(1, Misbehaviour.Page());
        (await Should.ThrowAsync<ApprovalsException>(() => client.StartAsync(id))).Code.ShouldBe(ErrorCodes.NotApproved);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Failed_report_does_not_hide_the_outcome_of_the_action(bool fails)
    {
        var run = client.RunAsync(Request, (_, _) =>
        {
            Plan(LongOutage, Misbehaviour.Answer(503));
            return fails ? throw new IOException() : Task.CompletedTask;
        });
        service.Decide(await service.PolledApprovalAsync(), "approved");

        ((await Record.ExceptionAsync(() => run))?.GetType()).ShouldBe(fails ? typeof(IOException) : null);
        lines.Last().ShouldContain("could not be reported");
    }

    private async Task<Guid> ApprovedAsync()
    {
        var id = (await client.CreateAsync(Request)).Id;
        service.Decide(id, "approved");
        service.Requests.Clear();
        return id;
    }

    /// <summary>Lets the read before the start succeed.</summary>
    private void PlanForStart(int count, Misbehaviour misbehaviour)
    {
        Plan(1, Misbehaviour.None);
        Plan(count, misbehaviour);
    }

    private void Plan(int count, Misbehaviour misbehaviour)
    {
        for (var i = 0; i < count; i++)
            service.PlannedMisbehaviours.Enqueue(misbehaviour);
    }
}
