using System.Collections.Concurrent;

namespace Approvals.Host.Tests.GitHub;

/// <summary>A run of a workflow at the <see cref="FakeGitHub"/>.</summary>
internal sealed class FakeRun(string repository, long id, string commit, string starter)
{
    public string Repository => repository;

    public long Id => id;

    public string Commit => commit;

    /// <summary>Who started the newest attempt.</summary>
    public string Starter { get; set; } = starter;

    /// <summary>Who started the first attempt.</summary>
    public string Actor { get; } = starter;

    public string Event { get; set; } = "push";

    public string Workflow { get; set; } = ".github/workflows/deploy.yml";

    public string Branch { get; set; } = "main";

    /// <summary>Null for the first line of the commit message.</summary>
    public string? Title { get; set; }

    public string Message { get; init; } = "Round amounts";

    public DateTimeOffset StartedAt { get; set; } = TimeProvider.System.GetUtcNow();

    public bool HasEnded { get; set; }

    /// <summary>The environments for whose rules a job waits.</summary>
    public ConcurrentDictionary<string, bool> Waiting { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The answers of the app: <c>approved</c> and <c>rejected</c>.</summary>
    public ConcurrentQueue<string> Answers { get; } = new();

    /// <summary>All comments of the app.</summary>
    public ConcurrentQueue<string> Comments { get; } = new();
}
