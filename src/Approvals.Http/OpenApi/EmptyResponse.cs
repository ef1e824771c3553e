namespace Approvals.Http.OpenApi;

public sealed record EmptyResponse(int Status, string Description);
