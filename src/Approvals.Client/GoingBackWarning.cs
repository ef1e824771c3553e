using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client;

/// <summary>Reads the server's warning that a request goes back to an older commit, for the requester's log.</summary>
internal sealed class GoingBackWarning(Exchange exchange, ApprovalsClientOptions options)
{
    private static readonly TimeSpan LongestRead = TimeSpan.FromSeconds(10);

    /// <summary>Never throws, not even after a cancellation, which the wait that follows must handle by withdrawing the request.</summary>
    /// <returns>Null if there is no warning, or if it cannot be read.</returns>
    public async Task<string?> ReadAsync(Approval approval, CancellationToken cancellationToken)
    {
        var isOpen = approval.Status is ApprovalStatus.Pending or ApprovalStatus.Approved;
        if (approval.Source is null || !isOpen || approval.CollectedAt is not null)
            return null;
        using var timeout = new CancellationTokenSource(LongestRead, options.Time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var once = new Repeater(exchange, options with { MaxAttempts = 1 });
        try
        {
            var call = Call.Get($"api/approvals/{approval.Id:D}/content");
            var content = await once.SendAsync(call, ClientJson.Default.ContentChanges, stop.Token).ConfigureAwait(false);
            return content.Changes?.Warning is { } warning ? $"Warning: {warning}" : null;
        }
        catch (Exception failure) when (failure is ApprovalsException or OperationCanceledException)
        {
            return null;
        }
    }
}
