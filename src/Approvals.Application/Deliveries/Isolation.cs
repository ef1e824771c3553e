namespace Approvals.Application.Deliveries;

/// <summary>How an attempt is separated from the other deliveries of its node, so that a crash can be attributed to it. The numbers are stored.</summary>
public enum Isolation
{
    /// <summary>The delivery is not a suspect.</summary>
    None = 0,

    /// <summary>The delivery is a suspect. It runs alone, unless that would hold up other deliveries for more than a moment.</summary>
    Brief = 1,

    /// <summary>The delivery was interrupted again while it did not run alone. It runs alone for its whole attempt.</summary>
    Full = 2,
}
