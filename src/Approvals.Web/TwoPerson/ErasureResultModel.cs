using Approvals.Application.TwoPerson;

namespace Approvals.Web.TwoPerson;

/// <param name="RequestPath">The page of the administration request.</param>
public sealed record ErasureResultModel(string RequestPath, AppliedErasure Erasure)
{
    /// <summary>True while the server is still applying the erasure.</summary>
    public bool IsRunning { get; init; }

    /// <summary>True if the reader proposed the erasure, and its approval is still valid.</summary>
    public bool CanRepeat { get; init; }
}
