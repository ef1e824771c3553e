namespace Approvals.Application.Maintenance;

/// <summary>The result of <see cref="IRebuild.AdvanceAsync"/>.</summary>
public enum RebuildStep
{
    Advanced,

    /// <summary>Another process is doing the work.</summary>
    Busy,

    /// <summary>The rebuild cannot finish while an older node writes data in the old format.</summary>
    WaitsForOlderNodes,

    Complete,
}
