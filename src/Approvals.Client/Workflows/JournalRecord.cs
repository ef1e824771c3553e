namespace Approvals.Client.Workflows;

/// <summary>One event of a run. <see cref="RunState"/> says what each kind means, and <see cref="JournalLine"/> how it is stored.</summary>
internal abstract record JournalRecord;
