namespace Approvals.Application.Cluster;

/// <summary>The features that the previous release would misread. No earlier release can run on this version's schema.</summary>
public enum NewFeature
{
    /// <summary>Queries on columns. Older versions query the JSON, and need its indexes for speed. This never excludes them.</summary>
    RequestColumns,

    /// <summary>Releasing a run through its own request, which older versions would accept without any effect.</summary>
    OwnRelease,

    /// <summary>Later attempts and starts without a claim. Older versions read their events, but their entities never write them.</summary>
    Attempts,

    /// <summary>Replacements that the replaced approver cannot revoke. Older entities treat them as ordinary delegations.</summary>
    FinalReplacements,

    /// <summary>Requests for changes. Older versions read them as rejections, and their entities would drop the suggestion.</summary>
    ChangeRequests,

    /// <summary>Inputs that a tool call fixes. Older versions read such requests, but their entities accept any value.</summary>
    CallArguments,

    /// <summary>Whether a comment's author could vote. Older versions read such comments, but their entities do not record it.</summary>
    CommenterRights,

    /// <summary>Schedules. Older versions enforce their freezes, but cannot erase a creator or apply an approved removal.</summary>
    FreezeSchedules,
}
