using Approvals.Web.Components;

namespace Approvals.Web.Inbox;

/// <param name="Verdict"><c>approve</c> or <c>reject</c>.</param>
public sealed record BatchModel(string Verdict, IReadOnlyList<BatchItem> Items, string? Reason)
{
    /// <summary>The query parameter of the inbox that contains the ids of the requests to select.</summary>
    public const string Selected = "selected";

    /// <summary>The form field with the ids of <see cref="LeftOut"/>, so that a live update still lists them.</summary>
    public const string LeftOutField = "leftOut";

    /// <summary>The requests that must be reviewed individually.</summary>
    public IReadOnlyList<BatchItem> LeftOut => [.. Items.Where(item => item.Obstacle is not null)];

    public string? Fault { get; init; }

    /// <summary>How many requests are decided together. The page says why the others are not.</summary>
    public int Open => Items.Count(item => item.IsIncluded);

    /// <summary>The query of the list in which the requests were selected. The page after the decision shows the same list.</summary>
    public string View { get; init; } = "";

    /// <summary>The path of that list with the same selection.</summary>
    public string Back => $"/{View}{(View.Length > 0 ? '&' : '?')}{Selected}={string.Join(',', Items.Select(item => item.View.Id))}";

    public bool IsRejection => Verdict == "reject";

    public string Question => $"{(IsRejection ? "Reject" : "Approve")} {DisplayText.Count(Open, "request", "requests")}?";
}
