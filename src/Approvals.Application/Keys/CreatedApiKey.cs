namespace Approvals.Application.Keys;

/// <param name="Secret">Null if an earlier call with the same idempotency key created the key.</param>
public sealed record CreatedApiKey(ApiKey Key, string? Secret)
{
    /// <summary>Keeps the secret out of logs.</summary>
    public override string ToString() => Key.Prefix;
}
