using Approvals.Actors.Changes;

namespace Approvals.Host.Auth.ApiKeys;

/// <summary>
/// Ends streams and long polls when the API key that opened them is revoked. Every two seconds one query checks all these keys, however many streams
/// there are.
/// </summary>
public sealed class ApiKeyRevocations(ApiKeyDirectory keys) : IReconciler
{
    private readonly CredentialSubscriptions<Guid> subscriptions = new();

    public string Name => "api-key-revocations";

    public TimeSpan Interval => TimeSpan.FromSeconds(2);

    /// <summary>Calls <paramref name="ended"/> once the key is not valid any more, until the result is disposed.</summary>
    public IDisposable Subscribe(Guid keyId, Action ended) => subscriptions.Add(keyId, ended);

    /// <summary>Ends at once what was opened with a key that was revoked on this node.</summary>
    public void End(Guid keyId) => subscriptions.End(id => id == keyId);

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        if (subscriptions.IsEmpty)
            return;
        var ids = subscriptions.Credentials;
        if (await keys.LiveAsync(ids, cancellationToken) is not { } live)
            return;
        foreach (var id in ids.Where(id => !live.Contains(id)))
            End(id);
    }
}
