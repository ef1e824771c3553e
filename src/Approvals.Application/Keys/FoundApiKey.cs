namespace Approvals.Application.Keys;

/// <summary>An API key that somebody shows.</summary>
public sealed record FoundApiKey(ApiKey Key, ApiKeyStatus Status);
