namespace Approvals.Domain.Silence;

/// <summary>Why silence does not pass a stage.</summary>
public enum SilenceObstacle
{
    /// <summary>The open stage or a later one is mandatory.</summary>
    MandatoryStage,

    Rejection,

    /// <summary>A version before 0.5.0 opened the stage shortly before the deadline of the previous one.</summary>
    TooLittleTime,

    TooFewApprovers,
    Outage,
    Restore,

    /// <summary>The decision was made without the evidence.</summary>
    NoEvidence,

    StartTime,

    /// <summary>A person who could vote has commented, and has not approved.</summary>
    Comment,
}
