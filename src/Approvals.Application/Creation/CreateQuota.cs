namespace Approvals.Application.Creation;

/// <summary>What <see cref="CreateLimit"/> counted for one request. The caller can read it even if the create later fails with an exception.</summary>
public sealed class CreateQuota
{
    /// <summary>The limit that the request was counted against.</summary>
    public int PerMinute { get; internal set; }

    /// <summary>How many more approvals the requester can create; null if the request was not counted.</summary>
    public int? Remaining { get; internal set; }
}
