using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Transport;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Client.Tests.Transport;

public sealed class RepeatingTests : IAsyncLifetime
{
    private FakeService service = null!;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Create_whose_answer_was_lost_is_retried_with_its_idempotency_key_and_has_one_effect()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Drop(before: false));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, "unavailable", "0", before: false));

        var approval = await service.Client().CreateAsync(new CreateApproval { Title = "Deploy" });

        approval.Status.ShouldBe(ApprovalStatus.Pending);
        service.Created.ShouldBe(1);
        service.Requests.Count.ShouldBe(3);
        service.Requests.Select(request => request.Key).Distinct().Count().ShouldBe(1);
        service.Requests.First().Key.ShouldNotBeNullOrEmpty();
    }

    [Fact]
    public async Task Create_has_a_new_idempotency_key_each_time()
    {
        var client = service.Client();
        await client.CreateAsync(new CreateApproval { Title = "One" });
        await client.CreateAsync(new CreateApproval { Title = "Two" });
        service.Requests.Select(request => request.Key).Distinct().Count().ShouldBe(2);
    }

    [Fact]
    public async Task Comment_has_an_idempotency_key_because_a_retry_would_add_it_twice()
    {
        var client = service.Client();
        var approval = await client.CreateAsync(new CreateApproval { Title = "Deploy" });
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Drop(before: false));
        await client.CommentAsync(approval.Id, "Looks fine.");
        var sent = service.Requests.Where(request => request.Path.EndsWith("/comments", StringComparison.Ordinal)).ToList();
        sent.Count.ShouldBe(2);
        sent[0].Key.ShouldNotBeNull();
        sent[1].Key.ShouldBe(sent[0].Key);
    }

    [Fact]
    public async Task Refusal_is_not_retried_and_has_its_error_code()
    {
        var refused = await Should.ThrowAsync<ApprovalsException>(() => service.Client().GetAsync(Guid.NewGuid()));
        refused.Code.ShouldBe("not-found");
        refused.Problem!.TraceId.ShouldBe("00-1");
        refused.OutcomeUnknown.ShouldBeFalse();
        service.Requests.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Message_of_a_refusal_names_the_fields_that_are_wrong()
    {
        service.PlannedMisbehaviours.Enqueue(new Misbehaviour(Before: true, context =>
        {
            var problem = Support.Some.Problem(400, "invalid-request", "Some fields are not valid.");
            problem["errors"] = JsonNode.Parse("""{"approvers":["Must be user:NAME."],"title":["Is too long."]}""");
            context.Response.StatusCode = 400;
            context.Response.ContentType = "application/problem+json";
            return context.Response.WriteAsync(problem.ToJsonString());
        }));
        var refused = await Should.ThrowAsync<ApprovalsException>(() => service.Client().CreateAsync(new CreateApproval { Title = "Deploy", Approvers = ["ann"] }));
        refused.Message.ShouldBe("Some fields are not valid. approvers: Must be user:NAME. title: Is too long.");
    }

    [Fact]
    public async Task Request_that_is_still_in_flight_elsewhere_is_retried()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(409, "in-flight"));
        await service.Client().CreateAsync(new CreateApproval { Title = "Deploy" });
        service.Requests.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Outcome_is_unknown_after_the_last_retry()
    {
        for (var i = 0; i < 3; i++)
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));
        var client = service.Client(new ApprovalsClientOptions { MaxAttempts = 3, BaseDelay = TimeSpan.FromMilliseconds(1) });
        var lost = await Should.ThrowAsync<ApprovalsException>(() => client.CreateAsync(new CreateApproval { Title = "Deploy" }));
        lost.OutcomeUnknown.ShouldBeTrue();
        lost.Code.ShouldBe("http-503");
        service.Requests.Count.ShouldBe(3);
    }

    [Fact]
    public async Task Call_is_retried_after_the_longest_delay_that_a_rate_limit_of_the_service_asks_for()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(429, "rate-limited", "60"));
        var time = new FakeTimeProvider();
        var creating = service.Client(new ApprovalsClientOptions { Time = time }).CreateAsync(new CreateApproval { Title = "Deploy" });
        await Eventually.Async(() =>
        {
            time.Advance(TimeSpan.FromSeconds(10));
            return creating.IsCompleted;
        });
        (await creating).Status.ShouldBe(ApprovalStatus.Pending);
        service.Requests.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Call_fails_when_Retry_After_is_longer_than_allowed()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(429, "rate-limited", "120"));
        var limited = await Should.ThrowAsync<ApprovalsException>(() => service.Client().GetAsync(Guid.NewGuid()));
        limited.RetryAfter.ShouldBe(TimeSpan.FromMinutes(2));
        service.Requests.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Date_in_Retry_After_is_by_the_clock_of_the_service()
    {
        service.PlannedMisbehaviours.Enqueue(new Misbehaviour(Before: true, context =>
        {
            context.Response.Headers.Date = "Sat, 31 Jan 2026 09:00:00 GMT";
            return Misbehaviour.Answer(503, "unavailable", "Sat, 31 Jan 2026 09:02:00 GMT").DoAsync(context);
        }));
        var refused = await Should.ThrowAsync<ApprovalsException>(() => service.Client().GetAsync(Guid.NewGuid()));
        refused.RetryAfter.ShouldBe(TimeSpan.FromMinutes(2));
    }

    [Fact]
    public async Task Redirect_to_the_service_at_another_address_is_reported_and_not_followed_without_the_token()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Redirect($"http://localhost:{service.Address.Port}/below"));
        var moved = await Should.ThrowAsync<ApprovalsException>(() => new ApprovalsClient(service.Address, "ak_test").CreateAsync(new CreateApproval { Title = "Deploy" }));
        moved.Message.ShouldBe($"The server redirected to http://localhost:{service.Address.Port}/below/. Use that URL instead.");
        moved.OutcomeUnknown.ShouldBeFalse();
        service.Requests.Count.ShouldBe(1);
    }

    [Theory]
    [InlineData("", StatusCodes.Status302Found)]
    [InlineData(":8443", StatusCodes.Status307TemporaryRedirect)]
    public async Task Wait_ends_where_a_balancer_leads_from_http_to_https(string port, int status)
    {
        var root = $"https://{service.Address.Host}{port}";
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Redirect(root, status));
        var moved = await Should.ThrowAsync<ApprovalsException>(() => new ApprovalsClient(service.Address, "ak_test").WaitForDecisionAsync(Guid.NewGuid()));
        moved.Message.ShouldBe($"The server redirected to {root}/. Use that URL instead.");
        service.Requests.Count.ShouldBe(1);
    }

    [Theory]
    [InlineData("http://localhost:1/sign-in?to=", StatusCodes.Status308PermanentRedirect)]
    [InlineData("http://status.localhost:1", StatusCodes.Status302Found)]
    public async Task Call_is_retried_after_a_redirect_to_a_page_of_a_proxy(string root, int status)
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Redirect(root, status));
        await new ApprovalsClient(service.Address, "ak_test").CreateAsync(new CreateApproval { Title = "Deploy" });
        service.Created.ShouldBe(1);
    }

    [Fact]
    public async Task Temporary_redirect_is_not_taken_for_the_address_of_the_service()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Redirect("http://status.localhost:1", StatusCodes.Status302Found));
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = service.Address };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { MaxAttempts = 1 });
        var away = await Should.ThrowAsync<ApprovalsException>(() => client.CreateAsync(new CreateApproval { Title = "Deploy" }));
        away.Message.ShouldBe("A proxy redirected to http://status.localhost:1/api/approvals instead of forwarding the server's response; the outcome is unknown.");
        away.OutcomeUnknown.ShouldBeTrue();
    }

    [Fact]
    public async Task Unreachable_service_is_reported_as_unavailable()
    {
        using var notListening = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        notListening.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var client = new ApprovalsClient(new HttpClient { BaseAddress = new Uri($"http://{notListening.LocalEndPoint}/") }, new ApprovalsClientOptions { MaxAttempts = 2, BaseDelay = TimeSpan.FromMilliseconds(1) });
        var lost = await Should.ThrowAsync<ApprovalsException>(() => client.GetAsync(Guid.NewGuid()));
        lost.Status.ShouldBeNull();
        lost.Code.ShouldBe("unavailable");
    }

    [Fact]
    public async Task Connection_that_is_reset_as_it_opens_is_tried_again()
    {
        var opened = 0;
        using var http = new HttpClient(new SocketsHttpHandler { ConnectCallback = OpenAsync }) { BaseAddress = service.Address };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { MaxAttempts = 2, BaseDelay = TimeSpan.FromMilliseconds(1) });
        (await Should.ThrowAsync<ApprovalsException>(() => client.GetAsync(Guid.NewGuid()))).Code.ShouldBe("unavailable");
        opened.ShouldBe(2);

        ValueTask<Stream> OpenAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref opened);
            return ResetConnection.OpenAsync(context, cancellationToken);
        }
    }

    [Fact]
    public async Task Connection_that_is_reset_as_it_opens_is_a_connection_error_for_the_command_line()
    {
        using var http = new HttpClient(new ConnectionResetHandler(new SocketsHttpHandler { ConnectCallback = ResetConnection.OpenAsync }));
        (await Should.ThrowAsync<HttpRequestException>(() => http.GetAsync(service.Address))).HttpRequestError.ShouldBe(HttpRequestError.ConnectionError);
    }

    [Fact]
    public async Task Answer_without_a_length_that_is_cut_off_is_asked_for_again()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Cut());
        await service.Client().CreateAsync(new CreateApproval { Title = "Deploy" });
        (service.Requests.Count, service.Created).ShouldBe((2, 1));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(86)]
    [InlineData(100)]
    public async Task Receipt_without_a_length_is_asked_for_again_until_it_is_whole(int missing)
    {
        var receipt = SignedReceipt.Make().Text;
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.WithoutLength("application/jose", receipt[..^missing]));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.WithoutLength("application/jose", receipt));
        (await service.Client().ReceiptAsync(SignedReceipt.Id)).ShouldBe(receipt);
        service.Requests.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Token_is_requested_for_each_attempt()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));
        var asked = 0;
        var client = service.Client(new ApprovalsClientOptions { Token = _ => new ValueTask<string>($"t{++asked}"), BaseDelay = TimeSpan.FromMilliseconds(1) });
        await client.CreateAsync(new CreateApproval { Title = "Deploy" });
        service.Requests.Select(request => request.Headers["Authorization"]).ShouldBe(["Bearer t1", "Bearer t2"]);
    }
}
