using System.Collections.ObjectModel;
using System.Text.Json;

namespace Approvals.Client.Workflows;

/// <summary>The stored form of a <see cref="JournalRecord"/>. A line is a success unless it has the member of another kind.</summary>
/// <param name="Job">The job that has succeeded. Empty for the other kinds.</param>
internal sealed record JournalLine(string Job = "", JsonElement? Output = null, IReadOnlyDictionary<string, Guid>? Approvals = null)
{
    public JsonElement? WrappedOutput { get; init; }

    public Dictionary<string, string>? Files { get; init; }

    public SubjectRecord? Asking { get; init; }

    public RequestRecord? Requested { get; init; }

    public StartRecord? Started { get; init; }

    public ProcessRecord? Process { get; init; }

    public string? Failed { get; init; }

    public CheckoutRecord? Checkout { get; init; }

    public static JournalLine Of(JournalRecord record) => record switch
    {
        SuccessRecord success => new(success.Job, success.Output, success.Approvals.Count == 0 ? null : success.Approvals)
        {
            WrappedOutput = success.WrappedOutput,
            Files = success.Files,
        },
        SubjectRecord subject => new() { Asking = subject },
        RequestRecord request => new() { Requested = request },
        StartRecord start => new() { Started = start },
        ProcessRecord process => new() { Process = process },
        FailureRecord failure => new() { Failed = failure.Job },
        CheckoutRecord checkout => new() { Checkout = checkout },
        _ => throw new ArgumentOutOfRangeException(nameof(record)),
    };

    public JournalRecord ToRecord() => this switch
    {
        { Asking: { } subject } => subject,
        { Requested: { } request } => request,
        { Started: { } start } => start,
        { Process: { } process } => process,
        { Failed: { } job } => new FailureRecord(job),
        { Checkout: { } checkout } => checkout,
        _ => new SuccessRecord(Job, Output, Approvals ?? ReadOnlyDictionary<string, Guid>.Empty)
        {
            WrappedOutput = WrappedOutput,
            Files = Files,
        },
    };
}
