using Approvals.Http.Errors;

namespace Approvals.Http.OpenApi;

public sealed record RefusalMetadata(ErrorKind Kind);
