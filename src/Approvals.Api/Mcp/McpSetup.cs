using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Mcp;
using Approvals.Agents.Requests;
using Approvals.Agents.ToolCalls;
using Approvals.Api.Commands;
using Approvals.Api.Creation;
using Approvals.Api.Decisions;
using Approvals.Api.Requests;
using Approvals.Application.Commands;
using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Application.Starting;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using ModelContextProtocol.Protocol;
using ApprovalContract = Approvals.Client.Contracts.Approval;
using ApprovalsException = Approvals.Client.ApprovalsException;

namespace Approvals.Api.Mcp;

/// <summary>
/// The Model Context Protocol over streamable HTTP, at <c>/mcp</c>. No session is kept, so that each request can go to another node.
/// </summary>
public static class McpSetup
{
    /// <summary>The MCP specification requires 403 for a page of another origin.</summary>
    private static Problem ForeignOrigin => new(ErrorKind.Forbidden, "This origin may not use MCP. To allow it, add it to Cors:Origins.");

    public static IServiceCollection AddMcp(this IServiceCollection services)
    {
        services.AddMcpServer(server =>
        {
            server.ServerInfo = new Implementation { Name = "approvals", Title = "Approvals", Version = typeof(McpSetup).Assembly.GetName().Version!.ToString(3) };
            server.ServerInstructions = ApprovalTools.Instructions;
        }).WithHttpTransport(http => http.ConfigureSessionOptions = (context, server, _) =>
        {
            server.ToolCollection = [.. new ApprovalTools(ApiOf(context), context.RequestServices.GetRequiredService<TimeProvider>()).All];
            return Task.CompletedTask;
        });
        return services;
    }

    /// <summary>The calls of the API with the rights of the caller of this request, as the tools and the hooks need them.</summary>
    internal static IApprovalApi ApiOf(HttpContext context) => new ApprovalApi(context);

    public static void MapMcpEndpoint(this IEndpointRouteBuilder app) => app.MapMcp("/mcp").ExcludeFromDescription().Add(endpoint =>
    {
        var serve = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = context => RefusalOf(context) is { } refusal ? refusal.ExecuteAsync(context) : serve(context);
    });

    /// <summary>The library throws for a body that is not JSON, so such a request does not reach it.</summary>
    private static Problem? RefusalOf(HttpContext context) =>
        HasForeignOrigin(context) ? ForeignOrigin
        : !IsProgram(context) ? Problems.Unauthenticated
        : HttpMethods.IsPost(context.Request.Method) && !BodyReader.IsJson(context.Request.ContentType) ? Problems.UnsupportedMediaType
        : null;

    private static bool HasForeignOrigin(HttpContext context) => context.Request.Headers.Origin.Count > 0
        && !context.RequestServices.GetRequiredService<Origins>().MayConnect(context.Request, byCookie: false);

    /// <summary>Only a token counts here, because a page of another origin could use the cookie of a browser.</summary>
    private static bool IsProgram(HttpContext context) => context.GetCaller() is not null && context.Request.Headers.Authorization.Count > 0;
}

/// <summary>
/// What the tools do for the caller of one HTTP request. It sends the same commands to the same service as the HTTP API, so that the caller has the same
/// rights here.
/// </summary>
internal sealed class ApprovalApi(HttpContext context) : IApprovalApi
{
    private const string CreateRoute = "POST /api/approvals";

    private readonly IServiceProvider services = context.RequestServices;

    private Caller Caller => context.GetRequiredCaller();

    public Task<ApprovalContract> CreateAsync(JsonObject body, string idempotencyKey, CancellationToken cancellationToken) => AnswerAsync(async () =>
    {
        var json = StrictJson.Parse(JsonSerializer.SerializeToUtf8Bytes(body, ToolJson.Types.JsonNode));
        var key = IdempotencyKeyHeader.Scope(idempotencyKey, Caller, CreateRoute, BodyReader.Hash(json));
        var request = new CreateRequest(context, BodyReader.Parse<CreateApprovalRequest>(context, json), key, UntilCollected: true);
        return ApprovalIn(await services.GetRequiredService<HttpCommands>().CreateAsync(request, headers: null, cancellationToken));
    });

    public Task<ApprovalContract> GetAsync(Guid id, CancellationToken cancellationToken) => AnswerAsync(async () =>
        await services.GetRequiredService<IApprovalReader>().FindAsync(id, Caller, cancellationToken) ?? throw new ProblemException(Problems.NotFound));

    public Task<ApprovalContract> WaitAsync(Guid id, TimeSpan limit, CancellationToken cancellationToken) =>
        PollAsync(id, Shortened(limit), knownVersion: null, cancellationToken);

    public async Task<ApprovalContract> WaitForCommentAsync(ApprovalContract pending, TimeSpan limit, CancellationToken cancellationToken)
    {
        var time = services.GetRequiredService<TimeProvider>();
        var startedAt = time.GetTimestamp();
        var (known, left) = (pending, Shortened(limit));
        while (true)
        {
            var latest = await PollAsync(pending.Id, left, known.Version, cancellationToken);
            left = Shortened(limit) - time.GetElapsedTime(startedAt);
            if (left <= TimeSpan.Zero || !WaitStrategy.IsUneventfulChange(known, latest))
                return latest;
            known = latest;
        }
    }

    /// <summary>No longer than a long poll, because proxies end a request that is silent for more than that.</summary>
    private static TimeSpan Shortened(TimeSpan limit) => limit < DecisionWait.Longest ? limit : DecisionWait.Longest;

    private async Task<ApprovalContract> PollAsync(Guid id, TimeSpan limit, int? knownVersion, CancellationToken cancellationToken)
    {
        var seen = await services.GetRequiredService<DecisionWait>().ForAsync(id, context, limit, knownVersion: knownVersion);
        if (seen is { IsPending: true, HasExpired: true })
            return await AnswerAsync(() => throw new ProblemException(Problems.Unauthenticated));
        // The right to read may have ended during the wait.
        return seen.IsPending ? await GetAsync(id, cancellationToken) : await AnswerAsync(() => Task.FromResult<Approval>(seen.Decided ?? throw new ProblemException(Problems.NotFound)));
    }

    public Task<ApprovalContract> CancelAsync(Guid id, string? reason, CancellationToken cancellationToken) =>
        SendCancelAsync(id, reason, isWithdrawal: false, cancellationToken);

    public Task<ApprovalContract> WithdrawAsync(Guid id, string reason, CancellationToken cancellationToken) =>
        SendCancelAsync(id, reason, isWithdrawal: true, cancellationToken);

    public Task<ApprovalContract> StartAsync(Guid id, string runKey, CancellationToken cancellationToken) => AnswerAsync(async () =>
        ApprovalIn(await Starter.StartAsync(id, new ApprovalCommand.Start(Caller, runKey), cancellationToken)));

    public async Task CollectAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            var start = new ApprovalCommand.Start(Caller, ActionStarter.NewRun());
            await AnswerAsync(async () => ApprovalIn(await Starter.CollectAsync(id, start, cancellationToken)));
        }
        catch (ApprovalsException taken) when (taken.Code == ErrorKind.AlreadyCollected.Code || taken.Code == ErrorKind.Forbidden.Code)
        {
            // Nothing is left for this caller to collect.
        }
    }

    public string PageOf(Guid id)
    {
        var root = context.Links().Server;
        return $"{(root == "/" ? $"{context.Request.Scheme}://{context.Request.Host}" : root)}/approvals/{id:D}";
    }

    private ApprovalCommandService Commands => services.GetRequiredService<ApprovalCommandService>();

    private ActionStarter Starter => services.GetRequiredService<ActionStarter>();

    private static Approval ApprovalIn(CommandResult result) =>
        result.Refusal is { } refusal ? throw new ProblemException(Problems.Of(refusal, result.Approval)) : result.Approval!;

    private Task<ApprovalContract> SendCancelAsync(Guid id, string? reason, bool isWithdrawal, CancellationToken cancellationToken) =>
        AnswerAsync(async () =>
        {
            var (body, errors) = (new CancelBody(reason, null), new ValidationErrors());
            body.Check(errors);
            ProblemException.ThrowIfAny(errors);
            return ApprovalIn(await Commands.SendAsync(id, body.CommandOf(Caller) with { IsWithdrawal = isWithdrawal }, cancellationToken));
        });

    private ApprovalContract ContractOf(Approval approval)
    {
        var view = context.StartCheck().ViewOf(approval);
        return ApprovalJson.Parse(JsonSerializer.SerializeToUtf8Bytes(view, ApiJson.Types.Of<ApprovalView>()));
    }

    private async Task<ApprovalContract> AnswerAsync(Func<Task<Approval>> call)
    {
        try
        {
            return ContractOf(await call());
        }
        catch (Exception failure) when (failure is not OperationCanceledException && Problems.Of(failure) is { Kind: var kind } problem && kind != ErrorKind.Internal)
        {
            if (problem.RetryAfter is { } seconds && !context.Response.HasStarted)
                context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
            var held = kind == ErrorKind.Frozen && problem.Approval is { } frozen ? ContractOf(frozen) : null;
            throw Failures.Of(kind.Code, problem.Detail, kind.Status, problem.Errors, held);
        }
    }
}
