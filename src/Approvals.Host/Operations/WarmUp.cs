using Approvals.Api.Commands;
using Approvals.Application;
using Approvals.Application.Gateway;
using Approvals.Application.Lifecycle;
using Approvals.Application.Silence;
using Approvals.Domain.Creation;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Auth;
using Approvals.Http.Authentication;

namespace Approvals.Host.Operations;

/// <summary>
/// Sends one request of each common kind through the node before it is ready. Otherwise the first callers would wait until their code is compiled:
/// two seconds at 200 requests a second on two busy cores. Nothing is written, and a node also serves when its warm-up has failed.
/// </summary>
public sealed class WarmUp(
    PipelineAccessor tap, Readiness readiness, DryRun dryRun, AuthOptions auth, IServiceScopeFactory scopes, TimeProvider time, ILogger<WarmUp> log,
    TimeLimits? timeLimits = null) : BackgroundService
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(10);

    private static readonly Principal Self = Principal.Service("warm-up");

    private static readonly Principal Voter = Principal.User("warm-up");

    /// <summary>Why the warm-up failed; null when it did not.</summary>
    public Exception? Failure { get; private set; }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        var pipeline = await tap.Pipeline.WaitAsync(stoppingToken);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        limit.CancelAfter((timeLimits ?? TimeLimits.Standard).Scale(Longest));
        try
        {
            await RunAsync(pipeline, limit.Token).WaitAsync(limit.Token);
        }
        catch (Exception fault) when (stoppingToken.IsCancellationRequested || fault is ObjectDisposedException)
        {
            // The service ends, or its port is in use.
            return;
        }
        catch (Exception fault)
        {
            Failure = fault;
            log.LogWarning("Warm-up failed, so the first requests may be slow: {Reason}", fault.Message);
        }

        readiness.MarkWarm();
    }

    private async Task RunAsync(RequestDelegate pipeline, CancellationToken cancellationToken)
    {
        // This caller has no role, so it may create nothing, and the approval that it asks for does not exist.
        var client = new WarmUpClient(pipeline, scopes, new Caller(Self, [], Roles.None)) { Token = CreateToken() };
        var unknown = $"/api/approvals/{Guid.CreateVersion7()}";
        await client.SendAsync(404, "GET", unknown, null, cancellationToken);
        // A node runs timers before it is ready, so this comes early. It needs the database's time, which the call above has read.
        // Each step mostly waits for the compiler, so concurrent steps use the other cores.
        await Task.WhenAll(
            Task.Run(() => TimeOutAsync(cancellationToken), cancellationToken),
            Task.Run(() => SendCommonRequestsAsync(client, unknown, cancellationToken), cancellationToken),
            Task.Run(() => DecideAsync(cancellationToken), cancellationToken));
    }

    private static async Task SendCommonRequestsAsync(WarmUpClient client, string unknown, CancellationToken cancellationToken)
    {
        await client.SendAsync(403, "POST", "/api/approvals", """{"title":"Warm-up","approvers":["user:warm-up"]}""", cancellationToken);
        await client.SendAsync(404, "POST", unknown + "/approve", "{}", cancellationToken);
        await client.SendAsync(404, "GET", unknown + "/decision", null, cancellationToken);
        await client.SendAsync(200, "GET", "/api/approvals/pending", null, cancellationToken);
    }

    /// <summary>The token names nobody, so nothing about it is stored.</summary>
    private string? CreateToken() => auth.Jwt.SigningKey is null
        ? null
        : TokenIssuer.Make(auth.Jwt, name: "", ["requester"], ["warm-up"], TimeSpan.FromMinutes(1), time);

    /// <summary>An approving timeout is rare, so without this the first one on each node would wait for the compiler.</summary>
    private async Task TimeOutAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var rule = new Rule([Voter, Principal.Group("warm-up")], 1);
        var request = Validate(scope.ServiceProvider) with
        {
            Stages = [new Stage("first", [rule]), new Stage("second", [rule])],
            TimeoutMs = 60_000,
            TimeoutAction = TimeoutAction.Approve,
        };
        var reader = scope.ServiceProvider.GetRequiredService<ISilenceEvidenceReader>();
        await dryRun.TimeOutAsync(request, new Caller(Voter, [], Roles.Approver), reader.ReadAsync, cancellationToken);
    }

    private static ApprovalRequest Validate(IServiceProvider services)
    {
        var create = new CreateApprovalRequest { Title = "Warm-up", Approvers = [Voter.Text] };
        var (request, _) = CreateRequestValidator.Validate(create, Self, services.GetRequiredService<RequestDefaults>());
        return request!;
    }

    /// <summary>Runs what the requests above do not reach: the writing of a create and of a vote, and the answer to them.</summary>
    private async Task DecideAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var decided = await dryRun.RunAsync(Validate(scope.ServiceProvider), new Caller(Voter, [], Roles.Approver), cancellationToken);
        var context = new DefaultHttpContext { RequestServices = scope.ServiceProvider, RequestAborted = cancellationToken };
        context.Response.Body = new MemoryStream();
        await new ApprovalAnswer(decided).ExecuteAsync(context);
    }
}
