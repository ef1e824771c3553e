namespace Approvals.Api.Embedding;

public sealed record EmbedTokenView(string Token, DateTime ExpiresAt);
