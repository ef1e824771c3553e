using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Protection;

/// <param name="IsProtected">True if two-person administration delays the action.</param>
/// <param name="Types">The types of the entries that the action logs.</param>
internal sealed record OperatorAction(string Route, bool IsProtected, string[] Types, Func<OperatorActions, Task<BrowserResponse>> Run)
{
    /// <summary>The changes that the second person is shown, if they are not the same as the logged ones.</summary>
    public string[]? Proposed { get; init; }
}
