namespace Approvals.Client.Contracts;

/// <summary>The part of <c>GET /api/approvals/{id}/content</c> that a waiting client reads.</summary>
internal sealed record ContentChanges(SourceChanges? Changes);
