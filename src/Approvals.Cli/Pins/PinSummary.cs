using Approvals.Common.Checkouts;
using Approvals.Common.Text;

namespace Approvals.Cli.Pins;

/// <summary>Says in one line what <c>approvals run</c> has pinned. The request's page has the details.</summary>
internal static class PinSummary
{
    /// <param name="checkout">Null if no checkout is pinned.</param>
    /// <param name="files">The files that are pinned with or without a checkout.</param>
    /// <param name="shown">The files whose content was sent to the server.</param>
    public static string Of(CheckoutReport? checkout, IReadOnlyList<string> files, IReadOnlyList<string> shown)
    {
        List<string> parts = [];
        if (checkout is not null)
            parts.AddRange((checkout.Others ?? []).Prepend(checkout).Select(Describe));
        if (files.Count > 0)
            parts.Add(CheckoutReport.List(files, files.Count));
        var pinned = parts.Count == 0 ? "the command line" : string.Join(", plus ", parts);
        var only = checkout is null ? "only " : "";
        var sent = shown.Count == 0 ? "" : $" Approvers see {string.Join(", ", shown)}.";
        return $"Pinned: {only}{pinned}.{sent}";
    }

    private static string Describe(CheckoutReport checkout)
    {
        var files = checkout.TrackedOnly ? "the tracked files" : "the checkout";
        var place = checkout.Directory is null ? "" : $" in {checkout.Directory}";
        var commit = checkout.Commit is null ? "before the first commit" : $"at commit {CheckoutReport.Short(checkout.Commit)}";
        var changes = checkout.UncommittedCount == 0 ? "" : $" with {Quantity.Of(checkout.UncommittedCount, "uncommitted file")}";
        var exempt = checkout.Exempt.Count == 0 ? "" : $" (except {CheckoutReport.List(checkout.Exempt, checkout.Exempt.Count)})";
        return $"{files}{place} {commit}{changes}{exempt}";
    }
}
