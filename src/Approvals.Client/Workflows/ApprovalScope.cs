namespace Approvals.Client.Workflows;

/// <summary>What the orchestrator tells the handler of an approval job about its run.</summary>
/// <param name="Collector">See <see cref="RunJournal.Collector"/>.</param>
/// <param name="Commands">The commands that the approval covers.</param>
internal sealed record ApprovalScope(string Collector, CoveredCommands Commands)
{
    /// <summary>Keys the fingerprint: <see cref="RunJournal.Secret"/> if the journal has a file, and otherwise the token.</summary>
    public required string? Secret { get; init; }

    /// <summary>True if the orchestrator collects the approval before a job. Otherwise the handler collects it immediately.</summary>
    public bool IsCollectedLater { get; init; }

    /// <summary>The earlier or parallel approval jobs that every job after this one also depends on.</summary>
    public IEnumerable<Job> EarlierGates { get; init; } = [];

    /// <summary>Says whether the run has started a request.</summary>
    public Func<Guid, bool>? IsOwn { get; init; }

    /// <inheritdoc cref="WorkflowOptions.AskAgain"/>
    public bool AskAgain { get; init; }

    /// <inheritdoc cref="RunJournal.MayBeResumed"/>
    public bool MayBeResumed { get; init; }

    /// <summary>The request that an earlier process created for the same commands and files; null if there is none.</summary>
    public Guid? LastRequest { get; init; }

    /// <summary>Receives the ID and the group of each request that the job creates or finds.</summary>
    public Action<Guid, string?>? OnRequest { get; init; }

    /// <summary>Calls <see cref="GateOrder.FindContinued"/> for a group.</summary>
    public Func<string, Guid?>? FindContinued { get; init; }

    /// <summary>True if a version before 0.4.0 may have created the request, with another kind of key and without the commands.</summary>
    public bool MayHaveEarlierRequest { get; init; }
}
