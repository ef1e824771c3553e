using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;

namespace Approvals.Client.Tests;

/// <summary>The start loop against the real server.</summary>
[Collection(WithService.Name)]
public sealed class StartTests(ServiceProcess service) : IAsyncLifetime, IDisposable
{
    private readonly string name = Guid.NewGuid().ToString("N");
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");
    private readonly ConcurrentQueue<string> lines = new();
    private readonly HttpClient connection = new() { BaseAddress = service.Address };

    private readonly HttpClient root = new()
    {
        BaseAddress = service.Address,
        DefaultRequestHeaders = { Authorization = new("Bearer", ServiceProcess.TokenOf("root", "operator")) },
    };

    private CreateApproval Request => new() { Title = "Deploy", Policy = name };

    public Task InitializeAsync() =>
        SendAsync(HttpMethod.Put, $"api/policies/{name}", $$"""{"requesters":["user:{{name}}"],"approvers":["user:ann"]}""");

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        root.Dispose();
        connection.Dispose();
    }

    [Fact]
    public async Task Start_waits_for_the_vote_and_succeeds_for_one_run()
    {
        var client = Requester();
        var id = (await client.CreateAsync(Request)).Id;
        var start = client.StartAsync(id, "first-run");
        await Eventually.Async(() => !lines.IsEmpty);
        start.IsCompleted.ShouldBeFalse();
        await ann.ApproveAsync(id);

        (await start).CollectedAt.ShouldNotBeNull();

        await client.StartAsync(id, "first-run");
        (await RefusalOfAsync(id)).Code.ShouldBe(ErrorCodes.AlreadyCollected);
        (await client.AuditAsync(id)).Count(entry => entry.Type == "started").ShouldBe(1);
    }

    [Fact]
    public async Task Rejection_stops_the_start_with_its_reason()
    {
        var id = (await Requester().CreateAsync(Request)).Id;
        var refusal = RefusalOfAsync(id);
        await ann.RejectAsync(id, new RejectBody("Not today."));
        ((await refusal).Code, (await refusal).Message).ShouldBe((ErrorCodes.NotApproved, "The request was rejected (votes): Not today."));
    }

    [Fact]
    public async Task Erased_approval_neither_starts_nor_passes_a_check()
    {
        var id = await ApprovedAsync();
        await SendAsync(HttpMethod.Post, $"api/approvals/{id}/erase", """{"reason":"Personal data"}""");
        (await RefusalOfAsync(id)).Code.ShouldBe(ErrorCodes.Erased);
        (await Should.ThrowAsync<ApprovalsException>(() => Requester().EnsureApprovedAsync(id))).Code.ShouldBe(ErrorCodes.Erased);
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 4)]
    [InlineData(false, 0)]
    public async Task Start_reports_a_freeze_once_and_succeeds_after_the_lift(bool isUsed, int longPolls)
    {
        var client = Requester(longPolls);
        var id = await ApprovedAsync();
        if (isUsed)
            await client.StartAsync(id, "run");
        var freeze = await SendAsync(HttpMethod.Post, "api/freezes", $$"""{"reason":"Incident","policies":["{{name}}"]}""");

        var start = client.StartAsync(id, "run");
        await Eventually.Async(() => !lines.IsEmpty);
        start.IsCompleted.ShouldBeFalse();
        await SendAsync(HttpMethod.Delete, $"api/freezes/{JsonElement.Parse(freeze).GetProperty("id")}", json: null);

        await start.WaitAsync(Eventually.DefaultDeadline);
        lines.ShouldHaveSingleItem().ShouldEndWith("On hold for a freeze: Incident");
    }

    [Fact]
    public async Task Withdrawal_has_a_reason_code_and_a_cancellation_has_none()
    {
        var client = Requester();
        var withdrawn = await client.WithdrawAsync((await client.CreateAsync(Request)).Id, "Any words.", default);
        var cancelled = await client.CancelAsync((await client.CreateAsync(Request)).Id, "Any words.");
        var revoked = await client.WithdrawApprovedAsync(await ApprovedAsync(), "Any words.", default);
        (withdrawn.IsWithdrawn, cancelled.IsWithdrawn, revoked.IsWithdrawn).ShouldBe((true, false, true));
    }

    private ApprovalsClient Requester(int longPolls = 4) => new(connection, new ApprovalsClientOptions
    {
        ApiKey = ServiceProcess.TokenOf(name, "requester"),
        MaxLongPolls = longPolls,
        OnWait = lines.Enqueue,
    });

    private async Task<Guid> ApprovedAsync() => (await ann.ApproveAsync((await Requester().CreateAsync(Request)).Id)).Id;

    private Task<ApprovalsException> RefusalOfAsync(Guid id) => Should.ThrowAsync<ApprovalsException>(Requester().StartAsync(id));

    private async Task<string> SendAsync(HttpMethod method, string path, string? json)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Content = json is null ? null : JsonContent.Create(JsonElement.Parse(json));
        using var response = await root.SendAsync(request);
        var body = await response.Content.ReadAsStringAsync();
        response.IsSuccessStatusCode.ShouldBeTrue(body);
        return body;
    }
}
