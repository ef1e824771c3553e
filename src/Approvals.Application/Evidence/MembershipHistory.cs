using System.Text.Json.Nodes;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;

namespace Approvals.Application.Evidence;

/// <summary>Replays the administration log into the rows of <c>memberships.csv</c>, for local and SCIM groups.</summary>
internal sealed class MembershipHistory
{
    public const string Header = "group,member,start,end,addedBy,removedBy\r\n";

    private readonly List<Membership> all = [];

    /// <summary>The memberships that have not ended, by member.</summary>
    private readonly Dictionary<string, List<Membership>> current = new(StringComparer.Ordinal);

    /// <summary>The groups that a deactivated member gets back at a reactivation.</summary>
    private readonly Dictionary<string, HashSet<string>> suspended = new(StringComparer.Ordinal);

    /// <param name="row">The next entry of the log.</param>
    public void Add(AdminRow row)
    {
        if (row.Subject is not { } subject || row.Type.Split('.') is not ["group" or "account" or "user", var verb])
            return;
        var payload = row.ReadPayload();
        var member = AdminRows.MemberOf(payload)?.Text;
        if (member is not null && suspended.TryGetValue(member, out var groups))
            _ = verb == "member-added" ? groups.Add(subject) : groups.Remove(subject);
        else if (member is not null && verb == "member-added")
            Begin(subject, member, row);
        else if (member is not null && verb == "member-removed")
            End(subject, member, row);
        else if (verb is "deactivated")
            Suspend(subject, payload?.Before, row);
        else if (verb is "activated" or "updated")
            Update(subject, payload, row);
    }

    /// <param name="users">The users as they are now. Their memberships that the log does not explain are older than the log.</param>
    public IEnumerable<string?[]> RowsIn(EvidencePeriod period, IEnumerable<AccessRow> users)
    {
        var older = from user in users
                    where user.Source is "local" or "scim"
                    from name in user.Groups
                    where !CurrentOf(user.Principal).Exists(known => known.Group == name) && !Guid.TryParse(name["group:".Length..], out _)
                    select new Membership(name, user.Principal, null);
        return all.Concat(older)
            .Where(held => !(held.Added?.At >= period.To) && !(held.Removed?.At < period.From))
            .OrderBy(held => held.Group, StringComparer.Ordinal).ThenBy(held => held.Member, StringComparer.Ordinal)
            .Select(held => new[]
            {
                held.Group, held.Member, TimeOf(held.Added), TimeOf(held.Removed), held.Added?.Actor, held.Removed?.Actor,
            });
    }

    private static string? TimeOf(Step? step) => step is null ? null : UtcJsonConverter.Text(step.At);

    private List<Membership> CurrentOf(string member) => current.TryGetValue(member, out var known) ? known : current[member] = [];

    private void Begin(string group, string member, AdminRow row)
    {
        if (CurrentOf(member).Exists(held => held.Group == group))
            return;
        all.Add(new Membership(group, member, new Step(row.At, row.Actor)));
        CurrentOf(member).Add(all[^1]);
    }

    private void End(string group, string member, AdminRow row)
    {
        var held = CurrentOf(member).Find(known => known.Group == group);
        if (held is null)
            all.Add(held = new Membership(group, member, null));
        held.Removed = new Step(row.At, row.Actor);
        CurrentOf(member).Remove(held);
    }

    /// <summary>A deactivated user is not a member of any group, although the log has no entry for each of them.</summary>
    private void Suspend(string member, JsonObject? before, AdminRow row)
    {
        var groups = CurrentOf(member).Select(held => held.Group).Concat(AdminRows.TextsOf(before?["groups"]));
        suspended[member] = groups.ToHashSet(StringComparer.Ordinal);
        foreach (var group in suspended[member])
            End(group, member, row);
    }

    /// <summary>Handles a reactivation, and a SCIM user or group that gets another name.</summary>
    private void Update(string subject, AdminPayload? payload, AdminRow row)
    {
        if (AdminRows.TextOf(payload?.Before?["name"]) is { } earlier && earlier != subject)
        {
            foreach (var held in all.FindAll(held => held.Removed is null && (held.Group == earlier || held.Member == earlier)))
            {
                End(held.Group, held.Member, row);
                Begin(held.Group == earlier ? subject : held.Group, held.Member == earlier ? subject : held.Member, row);
            }
        }

        if (!JsonNode.DeepEquals(payload?.After?["active"], true) || !suspended.Remove(subject, out var groups))
            return;
        foreach (var group in groups)
            Begin(group, subject, row);
    }

    private sealed record Step(DateTimeOffset At, string? Actor);

    /// <param name="added">Null if the membership is older than the log.</param>
    private sealed class Membership(string group, string member, Step? added)
    {
        public string Group => group;

        public string Member => member;

        public Step? Added => added;

        public Step? Removed { get; set; }
    }
}
