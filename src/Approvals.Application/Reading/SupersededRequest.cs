namespace Approvals.Application.Reading;

/// <param name="By">The newer approval.</param>
public sealed record SupersededRequest(Guid Id, Guid By);
