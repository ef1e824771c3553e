using Approvals.Client.Contracts;

namespace Approvals.Client;

/// <summary>Obtains an approval that no other call can use.</summary>
internal static class SingleUse
{
    public static async Task<Approval> AskAsync(
        ApprovalsClient client, CreateApproval request, string key, CancellationToken cancellationToken)
    {
        while (true)
        {
            var asked = await CreateAsync(client, request, key, cancellationToken).ConfigureAwait(false);
            if (asked.IsWaiting)
                await IgnoreLapseAsync(client.WaitForDecisionAsync(asked.Id, cancellationToken)).ConfigureAwait(false);

            if (await TryCollectAsync(client, asked.Id, cancellationToken).ConfigureAwait(false))
                return await CheckAfterFreezeAsync(client, asked.Id, cancellationToken).ConfigureAwait(false);
        }
    }

    private static async Task<Approval> CreateAsync(
        ApprovalsClient client, CreateApproval request, string key, CancellationToken cancellationToken)
    {
        try
        {
            return await client.CreateUntilCollectedAsync(request, key, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException late) when (late.Code == ErrorCodes.Expired)
        {
            // The refusal has released the key.
            return await client.CreateUntilCollectedAsync(request, key, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <returns>False if another call with the same key has collected the approval first, or a freeze has delayed it.</returns>
    private static async Task<bool> TryCollectAsync(ApprovalsClient client, Guid id, CancellationToken cancellationToken)
    {
        try
        {
            // A rejection is not collected, because a restart could then ask again.
            await client.EnsureApprovedAsync(id, cancellationToken).ConfigureAwait(false);
            await IgnoreLapseAsync(client.CollectAsync(id, idempotencyKey: null, cancellationToken)).ConfigureAwait(false);
            return true;
        }
        catch (ApprovalsException used) when (used.Code == ErrorCodes.AlreadyCollected)
        {
            return false;
        }
        catch (ApprovalsException frozen) when (frozen.Code == ErrorCodes.Frozen)
        {
            await IgnoreLapseAsync(client.WaitForDecisionAsync(id, cancellationToken)).ConfigureAwait(false);
            return false;
        }
    }

    private static async Task<Approval> CheckAfterFreezeAsync(ApprovalsClient client, Guid id, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await client.EnsureApprovedAsync(id, cancellationToken).ConfigureAwait(false);
            }
            catch (ApprovalsException frozen) when (frozen.Code == ErrorCodes.Frozen)
            {
                await IgnoreLapseAsync(client.WaitForStartAsync(id, cancellationToken)).ConfigureAwait(false);
            }
        }
    }

    private static async Task IgnoreLapseAsync(Task call)
    {
        try
        {
            await call.ConfigureAwait(false);
        }
        catch (ApprovalsException lapse) when (lapse.Code == ErrorCodes.Expired)
        {
            // These calls report a revocation as an expiration. The check that follows distinguishes them.
        }
    }
}
