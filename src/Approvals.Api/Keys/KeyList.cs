namespace Approvals.Api.Keys;

public sealed record KeyList(IReadOnlyList<KeyView> Items);
