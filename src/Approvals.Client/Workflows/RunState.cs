using System.Collections.Immutable;

namespace Approvals.Client.Workflows;

/// <summary>What the records of a journal say about a run. It is immutable, so jobs can read it while others add records.</summary>
internal sealed record RunState
{
    public ImmutableDictionary<string, SuccessRecord> Succeeded { get; private init; } = ImmutableDictionary<string, SuccessRecord>.Empty;

    public ImmutableDictionary<string, SubjectRecord> Subjects { get; private init; } = ImmutableDictionary<string, SubjectRecord>.Empty;

    public ImmutableDictionary<string, Guid> Requests { get; private init; } = ImmutableDictionary<string, Guid>.Empty;

    /// <summary>Unlike <see cref="Requests"/>, this includes the requests for earlier commands and files.</summary>
    public ImmutableList<RequestRecord> AllRequests { get; private init; } = [];

    public ImmutableDictionary<string, ProcessRecord> Processes { get; private init; } = ImmutableDictionary<string, ProcessRecord>.Empty;

    /// <summary>The newest attempt of each job, if it has no recorded end.</summary>
    public ImmutableDictionary<string, StartRecord> Open { get; private init; } = ImmutableDictionary<string, StartRecord>.Empty;

    /// <summary>The attempts without a recorded end that another attempt has followed.</summary>
    public ImmutableList<StartRecord> Repeated { get; private init; } = [];

    /// <summary>The latest <see cref="CheckoutRecord.Tree"/>; null if none is recorded.</summary>
    public string? Tree { get; private init; }

    /// <summary>The <see cref="Tree"/> when each job's command last started.</summary>
    public ImmutableDictionary<string, string?> TreeOfStart { get; private init; } = ImmutableDictionary<string, string?>.Empty;

    /// <summary>The <see cref="Tree"/> when each gate last recorded its subject.</summary>
    public ImmutableDictionary<string, string?> TreeOfSubject { get; private init; } = ImmutableDictionary<string, string?>.Empty;

    /// <summary>The jobs that last succeeded before someone else changed the checkout, with the tree before that change.</summary>
    public ImmutableDictionary<string, string?> BeforeMove { get; private init; } = ImmutableDictionary<string, string?>.Empty;

    public RunState With(JournalRecord record) => record switch
    {
        SubjectRecord subject => this with
        {
            Subjects = Subjects.SetItem(subject.Job, subject),
            Requests = Requests.Remove(subject.Job),
            Succeeded = Succeeded.Remove(subject.Job),
            TreeOfSubject = TreeOfSubject.SetItem(subject.Job, Tree),
        },
        RequestRecord request => this with
        {
            Requests = Requests.SetItem(request.Job, request.Id),
            AllRequests = AllRequests.Add(request),
        },
        StartRecord start => this with
        {
            Open = Open.SetItem(start.Job, start),
            TreeOfStart = TreeOfStart.SetItem(start.Job, Tree),
            Repeated = Open.TryGetValue(start.Job, out var earlier) ? Repeated.Add(earlier) : Repeated,
        },
        ProcessRecord process => this with { Processes = Processes.SetItem(process.Job, process) },
        FailureRecord failure => this with { Open = Open.Remove(failure.Job) },
        SuccessRecord success => this with
        {
            Succeeded = Succeeded.SetItem(success.Job, success),
            Open = Open.Remove(success.Job),
            BeforeMove = BeforeMove.Remove(success.Job),
        },
        CheckoutRecord { Outdates: true } checkout => this with
        {
            Tree = checkout.Tree,
            BeforeMove = Succeeded.Keys.ToImmutableDictionary(job => job, job => BeforeMove.GetValueOrDefault(job, Tree)),
        },
        CheckoutRecord checkout => this with { Tree = checkout.Tree },
        _ => throw new ArgumentOutOfRangeException(nameof(record)),
    };
}
