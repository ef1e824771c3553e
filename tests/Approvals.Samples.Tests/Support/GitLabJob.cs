using System.Collections.Concurrent;

namespace Approvals.Samples.Tests.Support;

/// <summary>A job that waits at the <see cref="FakeGitLab"/>. Its deployment has the ID <see cref="Deployment"/>.</summary>
/// <param name="isProtected">Whether a protected environment blocks the job. Otherwise, it is a manual job.</param>
internal sealed class GitLabJob(int id, bool isProtected = true)
{
    public int Id => id;

    public int Deployment => id + 100;

    public bool IsProtected => isProtected;

    public string Commit => $"commit-{id}";

    /// <summary>Null if the user has been deleted.</summary>
    public string? User { get; init; } = "octocat";

    /// <summary>Whether GitLab refuses to review or start this job.</summary>
    public bool IsForbidden { get; init; }

    /// <summary>Runs before GitLab responds to a review.</summary>
    public Func<Task> OnReview { get; set; } = () => Task.CompletedTask;

    /// <summary>The calls that GitLab has accepted: <c>approved</c>, <c>rejected</c> and <c>play</c>.</summary>
    public ConcurrentQueue<string> Answers { get; } = new();

    /// <summary>The comment of the latest review.</summary>
    public string? Comment { get; set; }

    public bool IsWaiting => !Answers.Any(answer => answer is "play" or "rejected");
}
