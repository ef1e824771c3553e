using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Testing;

namespace Approvals.Application.Tests.Allowances;

/// <summary>What both nodes share: the approvals, and the policies and allowances by which a create is judged, as in <c>create.sql</c>, which the contract tests of the storage check.</summary>
internal sealed class SimulatedDatabase
{
    private readonly Dictionary<Guid, AllowanceRow> rows = [];

    public SimulatedDatabase() => Store = new MemoryApprovalStore(() => Now);

    public DateTimeOffset Now { get; set; } = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    public MemoryApprovalStore Store { get; }

    /// <summary>Every version of the only policy.</summary>
    public List<NamedPolicy> Policies { get; } = [];

    /// <summary>The number of changes to policies that do not apply to any request.</summary>
    public int OtherPolicyChanges { get; set; }

    public PolicySet PolicySet => new([Policies[^1]], Policies.Count + OtherPolicyChanges);

    /// <summary>The people who may not decide any more.</summary>
    public HashSet<Principal> WithoutRights { get; } = [];

    /// <summary>Hears of each entry that is committed.</summary>
    public Action<JournalEntry> Committed { get; set; } = _ => { };

    public Rejection? Append(JournalEntry entry)
    {
        if (entry.IsCreate && (HasStalePolicies(entry) || HasStaleAllowances(entry)) && Store.Find(entry.Id) is null)
            return Rejection.Judgement;
        if (Store.Append(entry).Rejection is { } rejection)
            return rejection;
        if (entry.IsCheck)
            return null;
        if (entry.Allowances is { } allowances)
        {
            rows.Remove(entry.Id);
            foreach (var row in allowances)
                rows.Add(entry.Id, row);
        }

        Committed(entry);
        return null;
    }

    /// <summary>Commits an entry and its linked entries, either all or none.</summary>
    public Rejection? AppendLinked(JournalEntry entry)
    {
        List<JournalEntry> group = [entry, .. entry.Linked];
        if (entry.PolicyChanges != PolicySet.Changes || group.Exists(member => Store.Find(member.Id)!.Version != member.ExpectedVersion || Now < member.NotBefore || Now >= member.NotAfter))
            return entry.RejectionAt(Now);
        group.ForEach(member => Append(member).ShouldBeNull());
        return null;
    }

    public IReadOnlyList<Approval.Decided> Covering(string call, string? key) =>
        [.. rows.Where(row => Covers(row, call, key)).OrderByDescending(row => IsUsed(row.Key, key)).ThenBy(row => row.Value.Until).ThenBy(row => row.Key)
            .Select(row => (Approval.Decided)Store.Find(row.Key)!)];

    private bool HasStalePolicies(JournalEntry entry) => entry.PolicyChanges != Policies.Count + OtherPolicyChanges;

    private bool HasStaleAllowances(JournalEntry entry) => entry switch
    {
        { UncoveredCall: { } call } => (entry.CreateKey is not { } key || Store.FindByKey(entry.After.Request.Requester.Text, key.Text) is null)
            && rows.Any(row => Covers(row, call, entry.CreateKey?.Scope)),
        { AllowedBy: { } approval } => !rows.TryGetValue(approval, out var row) || row.Until <= Now,
        _ => false,
    };

    private bool Covers(KeyValuePair<Guid, AllowanceRow> row, string call, string? key) =>
        row.Value.Call == call && row.Value.Until > Now && (row.Value.UsesLeft > 0 || IsUsed(row.Key, key));

    private bool IsUsed(Guid id, string? key) => key is not null && Store.Rows(id).Any(row => row.IdempotencyKey == key);
}
