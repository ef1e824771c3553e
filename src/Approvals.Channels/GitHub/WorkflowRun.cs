namespace Approvals.Channels.GitHub;

/// <summary>A run of a workflow, as GitHub describes it.</summary>
public sealed record WorkflowRun(long Id, string HeadSha, string HtmlUrl, WorkflowRun.Repo Repository)
{
    public string? HeadBranch { get; init; }

    public string? Status { get; init; }

    /// <summary>When its newest attempt began.</summary>
    public DateTimeOffset? RunStartedAt { get; init; }

    /// <summary>The event that started the run, such as <c>push</c> or <c>workflow_dispatch</c>.</summary>
    public string? Event { get; init; }

    /// <summary>The workflow file, such as <c>.github/workflows/deploy.yml</c>.</summary>
    public string? Path { get; init; }

    /// <summary>The title that GitHub shows for the run.</summary>
    public string? DisplayTitle { get; init; }

    /// <summary>The account that started the first attempt.</summary>
    public Account? Actor { get; init; }

    /// <summary>The account that started the latest attempt.</summary>
    public Account? TriggeringActor { get; init; }

    public Commit? HeadCommit { get; init; }

    public IReadOnlyList<PullRequest>? PullRequests { get; init; }

    /// <summary>True when no job of the run waits any more.</summary>
    public bool HasEnded => Status == "completed";

    /// <param name="Type"><c>User</c> for a person.</param>
    public sealed record Account(string Login, string? Type);

    public sealed record Commit(string Message, Author? Author);

    public sealed record Author(string? Name);

    public sealed record PullRequest(int Number);

    public sealed record Repo(string HtmlUrl);
}
