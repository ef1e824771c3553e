using System.Text.Json.Nodes;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>Indexes the entries of the administration log that can explain an exception.</summary>
internal sealed class LoggedActs
{
    private readonly Dictionary<string, List<LoggedAct>> grants = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<LoggedAct>> withdrawals = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<LoggedAct>> overrides = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<LoggedAct>> exemptions = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<LoggedAct>> replacements = new(StringComparer.Ordinal);
    private readonly Dictionary<string, LoggedAct> policyVersions = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<LoggedAct>> lostRoles = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<LoggedAct>> managerChanges = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<(DateTimeOffset At, string? Manager)>> managers = new(StringComparer.Ordinal);

    public SeenLinks Links { get; } = new();

    public void Add(AdminRow row)
    {
        Links.Add(row);
        var index = row.Type switch
        {
            "group.member-added" => grants,
            "account.deactivated" or "group.member-removed" => withdrawals,
            "request.overridden" => overrides,
            "request.exempted" => exemptions,
            "request.approver-replaced" => replacements,
            _ => null,
        };
        if (index is null && row.Type is not ("policy.created" or "policy.updated" or "account.updated"))
            return;
        var payload = row.ReadPayload();
        var act = LoggedAct.Of(row, payload);
        var subject = act.Group is null ? row.Subject : AdminRows.MemberOf(payload)?.Text;
        if (index is not null)
            Append(index, subject, act);
        else if (row.Type == "account.updated")
            AddAccountEdit(subject, payload, act);
        else
            policyVersions[$"{row.Subject}:{payload?.After?["version"]}"] = act;
    }

    public LoggedAct? OverrideOf(Guid id) => overrides.GetValueOrDefault($"request:{id}")?[0];

    public IReadOnlyList<LoggedAct> ExemptionsOf(Guid id) => exemptions.GetValueOrDefault($"request:{id}") ?? [];

    public IReadOnlyList<LoggedAct> ReplacementsOf(Guid id) => replacements.GetValueOrDefault($"request:{id}") ?? [];

    /// <summary>The changes of these users' managers in a period.</summary>
    public IEnumerable<LoggedAct> ManagerChangesOf(IEnumerable<Principal> users, DateTimeOffset from, DateTimeOffset until) =>
        users.SelectMany(user => managerChanges.GetValueOrDefault(user.Text) ?? []).Where(act => act.At >= from && act.At <= until);

    /// <summary>The changes in a period to the managers of erased users, whose names the log no longer has.</summary>
    public IEnumerable<LoggedAct> ManagerChangesOfErased(DateTimeOffset from, DateTimeOffset until) =>
        ManagerChangesOf(managerChanges.Keys.Where(PersonEraser.IsErased).Select(Principal.Parse), from, until);

    /// <summary>The name of the manager that an operator had given a user at a time; null if there was none.</summary>
    public string? ManagerOf(Principal user, DateTimeOffset at) =>
        managers.GetValueOrDefault(user.Text)?.FindLast(change => change.At <= at).Manager;

    /// <summary>The deactivations, removals from groups and losses of the approver role in a period, each with its user.</summary>
    public IEnumerable<(string User, LoggedAct Act)> Removals(DateTimeOffset from, DateTimeOffset until) => withdrawals.Concat(lostRoles)
        .SelectMany(user => user.Value.Where(act => act.At >= from && act.At <= until).Select(act => (user.Key, act)))
        .OrderBy(removal => removal.act.Position);

    /// <returns>Null for a version that is older than the log.</returns>
    public LoggedAct? CreationOf(NamedPolicy version) => policyVersions.GetValueOrDefault($"policy:{version.Name}:{version.Version}");

    /// <summary>The new memberships of a person until a time, newest first.</summary>
    public IEnumerable<LoggedAct> GrantsTo(IEnumerable<Principal> names, DateTimeOffset until) => names
        .SelectMany(name => grants.GetValueOrDefault(name.Text) ?? [])
        .Where(act => act.At <= until)
        .OrderByDescending(act => act.Position);

    /// <summary>True if the person left the group of the grant within a time after the grant.</summary>
    public bool WasWithdrawn(IEnumerable<Principal> names, LoggedAct grant, TimeSpan within) => names
        .SelectMany(name => withdrawals.GetValueOrDefault(name.Text) ?? [])
        .Any(act => act.Group == grant.Group && act.Position > grant.Position && act.At - grant.At <= within);

    /// <summary>The entry has all fields of the account, including those that stay the same.</summary>
    private void AddAccountEdit(string? user, AdminPayload? payload, LoggedAct act)
    {
        if (!JsonNode.DeepEquals(payload?.Before?["manager"], payload?.After?["manager"]))
        {
            Append(managerChanges, user, act);
            Append(managers, user, (act.At, AdminRows.TextOf(payload?.After?["manager"])));
        }

        if (IsApprover(payload?.Before) && !IsApprover(payload?.After))
            Append(lostRoles, user, act);
    }

    private static bool IsApprover(JsonObject? account) =>
        account?["roles"] is JsonArray roles && roles.Any(role => role?.ToString() == "approver");

    private static void Append<T>(Dictionary<string, List<T>> index, string? subject, T item)
    {
        if (subject is not null && !index.TryAdd(subject, [item]))
            index[subject].Add(item);
    }
}
