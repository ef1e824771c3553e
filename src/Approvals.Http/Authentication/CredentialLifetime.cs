using Approvals.Application.Callers;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication;

/// <summary>The time from the opening of a stream until its caller may not receive any more of it.</summary>
public sealed class CredentialLifetime : IDisposable
{
    private readonly Caller opened;
    private readonly CancellationTokenSource expiry;
    private readonly CancellationTokenSource? again;
    private readonly CancellationTokenSource loss = new();
    private readonly CancellationTokenSource gain = new();
    private readonly CancellationTokenSource over;
    private readonly CallerWatch? watch;
    private readonly Lock gate = new();
    private volatile Caller caller;

    /// <param name="startWatch">Starts to follow the credential, and reports each resolution to the given action. Null if the credential cannot change.</param>
    internal CredentialLifetime(Caller caller, TimeSpan? left, TimeSpan? session, TimeProvider time, Func<Action<Resolution>, CallerWatch>? startWatch)
    {
        opened = this.caller = caller;
        expiry = left is { } end ? new CancellationTokenSource(end, time) : new CancellationTokenSource();
        again = session is { } pause ? new CancellationTokenSource(pause, time) : null;
        over = CancellationTokenSource.CreateLinkedTokenSource(loss.Token, gain.Token, expiry.Token, again?.Token ?? CancellationToken.None);
        watch = startWatch?.Invoke(OnResolved);
    }

    /// <summary>The caller, without the groups that were revoked since the stream opened.</summary>
    public Caller Caller => caller;

    /// <summary>
    /// Cancelled when the credential has expired or was revoked, when it has to be sent again, or when the groups of the caller are others than at the opening.
    /// </summary>
    public CancellationToken Over => over.Token;

    /// <summary>The credential has expired or was revoked.</summary>
    public bool HasExpired => expiry.IsCancellationRequested;

    /// <summary>A group that the caller had at the opening was taken away.</summary>
    public bool HasLost => loss.IsCancellationRequested;

    /// <summary>The caller may see other approvals than at the opening.</summary>
    public bool HasOtherGroups => HasLost || gain.IsCancellationRequested;

    /// <summary>Applies every revocation that this node has seen, without waiting for the background check. Call it before sending approval data.</summary>
    public async ValueTask CheckAsync()
    {
        if (watch is not null)
            await watch.CheckAsync();
    }

    public void Dispose()
    {
        watch?.Dispose();
        over.Dispose();
        expiry.Dispose();
        again?.Dispose();
        loss.Dispose();
        gain.Dispose();
    }

    private void OnResolved(Resolution resolution)
    {
        if (resolution.Caller is not { Groups: var groups })
        {
            EndNow(expiry);
        }
        else if (!opened.Groups.All(groups.Contains))
        {
            // Groups are only ever removed, so the order in which concurrent checks finish does not matter.
            lock (gate)
                caller = caller with { Groups = [.. caller.Groups.Where(groups.Contains)] };
            EndNow(loss);
        }
        else if (groups.Count > opened.Groups.Count)
        {
            EndNow(gain);
        }
    }

    private static void EndNow(CancellationTokenSource source)
    {
        try
        {
            // Cancelled on another thread, because the thread that reports the change should not have to end the streams of other people.
            _ = source.CancelAsync();
        }
        catch (ObjectDisposedException)
        {
            // The stream has already ended.
        }
    }
}
