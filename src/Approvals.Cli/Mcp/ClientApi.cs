using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Requests;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Mcp;

/// <summary>Calls the service over HTTP, with the token of the command line.</summary>
/// <param name="address">The root of the service, with a slash at the end.</param>
internal sealed class ClientApi(ApprovalsClient client, Uri address) : IToolGateApi
{
    public async Task<Approval> CreateAsync(JsonObject body, string idempotencyKey, CancellationToken cancellationToken)
    {
        try
        {
            var request = body.Deserialize(ClientJson.Default.CreateApproval)!;
            return await client.CreateUntilCollectedAsync(request, idempotencyKey, cancellationToken).ConfigureAwait(false);
        }
        catch (JsonException unknown)
        {
            // The only texts of a request that the client cannot send are those outside a fixed list, such as an unknown priority.
            throw Failures.Of(ErrorCodes.InvalidRequest, $"{unknown.Path?.TrimStart('$', '.')} has an invalid value.");
        }
    }

    public Task<Approval> StartAsync(Guid id, string runKey, CancellationToken cancellationToken) =>
        client.StartNowAsync(id, runKey, cancellationToken);

    public async Task CollectAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            await client.CollectAsync(id, null, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException refused) when (refused.Code is ErrorCodes.AlreadyCollected or ErrorCodes.Forbidden)
        {
            // Nothing is left for this caller to collect.
        }
    }

    public Task<Approval> GetAsync(Guid id, CancellationToken cancellationToken) =>
        client.GetAsync(id, cancellationToken);

    public Task<Approval> WaitAsync(Guid id, TimeSpan limit, CancellationToken cancellationToken) =>
        WaitAsync(id, limit, end => client.WaitForDecisionAsync(id, end.Token), cancellationToken);

    public Task<Approval> WaitForCommentAsync(Approval pending, TimeSpan limit, CancellationToken cancellationToken) =>
        WaitAsync(pending.Id, limit, end => client.WaitWithCommentsAsync(pending, _ => end.Cancel(), end.Token), cancellationToken);

    private async Task<Approval> WaitAsync(
        Guid id, TimeSpan limit, Func<CancellationTokenSource, Task<Approval>> wait, CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        end.CancelAfter(limit);
        try
        {
            return await wait(end).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return await GetAsync(id, cancellationToken).ConfigureAwait(false);
        }
    }

    public Task<Approval> CancelAsync(Guid id, string? reason, CancellationToken cancellationToken) => client.CancelAsync(id, reason, cancellationToken);

    public Task<Approval> WithdrawAsync(Guid id, string reason, CancellationToken cancellationToken) =>
        client.WithdrawAsync(id, reason, cancellationToken);

    public Task CommentAsync(Guid id, string text, CancellationToken cancellationToken) =>
        client.CommentAsync(id, text, Guid.NewGuid().ToString("N"), cancellationToken);

    public Task ReportResultAsync(Guid id, ResultReport report, CancellationToken cancellationToken) =>
        client.ReportResultAsync(id, report, cancellationToken);

    public string PageOf(Guid id) => new Uri(address, $"approvals/{id:D}").AbsoluteUri;
}
