namespace Approvals.Http.OpenApi;

public sealed record HeaderParameter(string Name, string Description);
