namespace Approvals.Web.Facts;

/// <summary>What the comparison with the last approved request tells.</summary>
public enum Comparison
{
    /// <summary>There is nothing to compare with, or it cannot be known what differs.</summary>
    None,

    Unchanged,

    /// <summary>Few enough values differ that each of them is worth a look.</summary>
    Changed,

    /// <summary>Over half of the values differ, so that it is another matter, and the differences say nothing.</summary>
    Other,
}
