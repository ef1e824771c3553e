using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Audit;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <summary>Reads the call of a request that version 0.3.0 created. That version stored only the values that it showed.</summary>
internal static class LegacyCalls
{
    public static ProtectedCall Of(ProposedChange proposed)
    {
        var change = proposed.Main;
        var reason = (string?)change.After?["reason"];
        return change.Type switch
        {
            "policy.created" or "policy.updated" or "policy.deleted" => new ProtectedCall.ChangePolicies([EditOf(change)]),
            "key.created" => KeyOf(proposed),
            "account.invited" or "account.reset" => InvitationOf(proposed),
            "account.updated" => AccountEditOf(change),
            "group.created" => new ProtectedCall.CreateGroup(SubjectOf(change)),
            "group.deleted" => new ProtectedCall.DeleteGroup(SubjectOf(change)),
            "person.erased" => new ProtectedCall.ErasePerson(SubjectOf(change), reason!),
            "request.overridden" => OverrideOf(change, reason!),
            "request.approver-replaced" =>
                new ProtectedCall.Replace(TargetOf(change), ApproverIn(change.Before!), ApproverIn(change.After!), reason),
            "request.erased" => new ProtectedCall.EraseRequest(TargetOf(change), reason!),
            _ => throw new InvalidOperationException($"A change of type {change.Type} cannot be applied."),
        };
    }

    private static PolicyEdit EditOf(AdminChange change)
    {
        var after = change.After;
        var source = (string?)after?["source"];
        after?.Remove("version");
        after?.Remove("source");
        return new PolicyEdit(ProposedChange.NameOf(change), after?.Deserialize(DomainJson.Compact.PolicyDocument), source);
    }

    private static ProtectedCall.CreateKey KeyOf(ProposedChange proposed)
    {
        var key = proposed.Main.After!;
        return new((string)key["name"]!, [.. AdminRows.TextsOf(key["roles"])], [.. GroupsOf(key).Select(group => group.Name)])
        {
            ExpiresAt = (DateTimeOffset?)key["expiresAt"],
            LifetimeDays = (int?)key["lifetimeDays"],
            Agent = key["agent"] is { } agent ? AgentOf(agent) : null,
            Policy = proposed.Related is [var policy] ? ProposedChange.NameOf(policy) : null,
        };
    }

    private static AgentProfile AgentOf(JsonNode agent) => new((string?)agent["owner"])
    {
        Run = (string?)agent["run"],
        Host = (string?)agent["host"],
        QuestionsPerHour = (int?)agent["questionsPerHour"],
        CallsPerHour = (int?)agent["callsPerHour"],
    };

    private static ProtectedCall.Invite InvitationOf(ProposedChange proposed)
    {
        var change = proposed.Main;
        var after = change.After!;
        return new(
            SubjectOf(change),
            Keeps(change, "roles") ? null : RolesOf(after),
            Keeps(change, "groups") ? null : GroupsOf(after),
            Keeps(change, "displayName") ? null : (string?)after["displayName"],
            IsEmailed: !proposed.ShowsLink);
    }

    private static ProtectedCall.EditAccount AccountEditOf(AdminChange change) => new(SubjectOf(change))
    {
        DisplayName = Keeps(change, "displayName") ? null : (string?)change.After!["displayName"] ?? "",
        Roles = Keeps(change, "roles") ? null : RolesOf(change.After!),
        Joins = [.. GroupsOf(change.After!).Except(GroupsOf(change.Before!))],
        Leaves = [.. GroupsOf(change.Before!).Except(GroupsOf(change.After!))],
    };

    private static ProtectedCall.Override OverrideOf(AdminChange change, string reason) => new(
        TargetOf(change),
        Enum.Parse<Outcome>((string)change.After!["status"]!, ignoreCase: true),
        reason,
        change.After["inputs"] is { } inputs ? new RawJson(inputs.ToJsonString()) : null);

    private static bool Keeps(AdminChange change, string field) =>
        change.Before is { } before && JsonNode.DeepEquals(before[field], change.After![field]);

    private static Principal SubjectOf(AdminChange change) => Principal.Parse(change.Subject);

    private static Guid TargetOf(AdminChange change) => Guid.Parse(ProposedChange.NameOf(change));

    private static Principal ApproverIn(JsonObject state) => Principal.Parse((string)state["approver"]!);

    private static List<Principal> GroupsOf(JsonObject state) => [.. AdminRows.TextsOf(state["groups"]).Select(Principal.Parse)];

    private static Roles RolesOf(JsonObject account) =>
        AdminRows.TextsOf(account["roles"]).Aggregate(Roles.None, (roles, name) => roles | Enum.Parse<Roles>(name, ignoreCase: true));
}
