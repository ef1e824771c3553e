using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Accounts;
using Approvals.Application.Administration;
using Approvals.Application.Allowances;
using Approvals.Application.Commands;
using Approvals.Application.Groups;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.PersonalData;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Application.TwoPerson;

/// <summary>
/// Turns a proposed change back into the call that caused it. The call passes the two-person check like any other, so a mistake here
/// cannot change more than was approved.
/// </summary>
public sealed class StoredCalls(IServiceProvider services, TimeProvider time)
{
    internal async Task<AppliedChange> SendAsync(ProposedChange proposed, Caller caller, CancellationToken cancellationToken)
    {
        var change = proposed.Main;
        return change.Type switch
        {
            "key.created" => await CreateKeyAsync(proposed, caller, cancellationToken),
            "account.invited" or "account.reset" => await InviteAsync(proposed, caller, cancellationToken),
            "account.updated" => Done(await EditAccountAsync(change, caller, cancellationToken)),
            "policy.created" or "policy.updated" or "policy.deleted" => await ChangePolicyAsync(change, caller, cancellationToken),
            "group.created" => Done(await Get<LocalGroupService>().CreateAsync(SubjectOf(change), caller, cancellationToken)),
            "group.deleted" => Done(await Get<LocalGroupService>().DeleteAsync(SubjectOf(change), caller, cancellationToken)),
            "person.erased" => await ErasePersonAsync(change, caller, cancellationToken),
            _ => await ChangeRequestAsync(change, caller, cancellationToken),
        };
    }

    private static AppliedChange.Done Done(string? error) => error is null ? new AppliedChange.Done() : throw Conflict(error);

    private static AppliedChange.Done Done(Refusal? refusal) =>
        refusal is null ? new AppliedChange.Done() : throw new AdminRefusedException(refusal);

    private static AdminRefusedException Conflict(string error) => new(RefusalCode.VersionMismatch, error);

    private static Principal SubjectOf(AdminChange change) => Principal.Parse(change.Subject);

    private static List<string> TextsOf(JsonNode? list) => [.. list!.AsArray().Select(item => (string)item!)];

    private static List<Principal> GroupsOf(JsonObject state) => [.. TextsOf(state["groups"]).Select(group => Principal.Parse(group))];

    private static Roles RolesOf(JsonObject account) =>
        TextsOf(account["roles"]).Aggregate(Roles.None, (roles, name) => roles | Enum.Parse<Roles>(name, ignoreCase: true));

    private static AgentProfile AgentOf(JsonNode agent) => new((string?)agent["owner"])
    {
        Run = (string?)agent["run"],
        Host = (string?)agent["host"],
        QuestionsPerHour = (int?)agent["questionsPerHour"],
        CallsPerHour = (int?)agent["callsPerHour"],
    };

    private T Get<T>()
        where T : notnull => services.GetRequiredService<T>();

    private async Task<AppliedChange> ChangePolicyAsync(AdminChange change, Caller caller, CancellationToken cancellationToken)
    {
        var policies = Get<NamedPolicyService>();
        var name = ProposedChange.NameOf(change);
        if (change.After is { } after)
        {
            after.Remove("version");
            after.Remove("source", out var source);
            var document = after.Deserialize(DomainJson.Compact.PolicyDocument)!;
            var result = await policies.PutAsync(
                name, document, caller, versions: null, isDryRun: false, (string?)source, cancellationToken);
            Done(result.Errors is { } errors ? Refusal.Invalid(errors) : result.Refusal);
        }
        else
        {
            Done(await policies.DeleteAsync(name, caller, versions: null, key: null, cancellationToken));
        }

        await Get<AllowanceService>().EndOutdatedAsync(name, caller, cancellationToken);
        return new AppliedChange.Done();
    }

    private async Task<AppliedChange> CreateKeyAsync(ProposedChange proposed, Caller caller, CancellationToken cancellationToken)
    {
        var key = proposed.Main.After!;
        var days = (int?)key["lifetimeDays"];
        var expiresAt = days is null ? (DateTimeOffset?)key["expiresAt"] : time.GetUtcNow().AddDays(days.Value);
        if (expiresAt <= time.GetUtcNow())
            throw new AdminRefusedException(RefusalCode.Expired, "The key's expiration time has passed. Propose a new key.");
        List<string> groups = [.. GroupsOf(key).Select(group => group.Name)];
        var agent = key["agent"] is { } profile ? AgentOf(profile) : null;
        var spec = new ApiKeySpec((string)key["name"]!, TextsOf(key["roles"]), groups, expiresAt, agent) { LifetimeDays = days };
        if (proposed.Related is [var policy])
        {
            var (binding, error) = await Get<NamedPolicyService>()
                .PrepareBindingAsync(ProposedChange.NameOf(policy), SubjectOf(proposed.Main), caller, cancellationToken);
            spec = error is null ? spec with { Binding = binding } : throw Conflict(error);
        }

        try
        {
            var created = await Get<ApiKeyService>().CreateAsync(spec, caller, idempotencyKey: null, cancellationToken);
            if (spec.Binding is { } bound)
                await Get<AllowanceService>().EndOutdatedAsync(bound.Name, caller, cancellationToken);
            return new AppliedChange.KeyCreated(created!);
        }
        catch (BindingConflictException conflict)
        {
            throw Conflict(conflict.Message);
        }
    }

    private async Task<AppliedChange> InviteAsync(ProposedChange proposed, Caller caller, CancellationToken cancellationToken)
    {
        const string NameTaken = "This name now belongs to an SSO or SCIM user.";
        var change = proposed.Main;
        var after = change.After!;
        var spec = new InvitationSpec(SubjectOf(change), Keeps("roles") ? null : RolesOf(after), Keeps("groups") ? null : GroupsOf(after))
        {
            DisplayName = Keeps("displayName") ? null : (string?)after["displayName"],
        };
        var emails = Get<EmailInvitations>();
        if (proposed.ShowsLink && !emails.IsRequired)
        {
            var link = await Get<Invitations>().IssueAsync(spec, caller, isEmailed: false, cancellationToken);
            return new AppliedChange.LinkIssued(link ?? throw Conflict(NameTaken));
        }

        if (Get<IAccountMailer>().FindObstacle(spec.Name) is { } obstacle)
            throw Conflict($"The link cannot be emailed. {obstacle}");
        return new AppliedChange.LinkEmailed(await emails.InviteAsync(spec, caller, cancellationToken) ?? throw Conflict(NameTaken));

        bool Keeps(string field) => change.Before is { } before && JsonNode.DeepEquals(before[field], after[field]);
    }

    private async Task<string?> EditAccountAsync(AdminChange change, Caller caller, CancellationToken cancellationToken)
    {
        if (await Get<ILocalAccountStore>().FindAsync(SubjectOf(change), cancellationToken) is not { } account)
            return "The account no longer exists.";
        var after = change.After!;
        var edited = account with { DisplayName = (string?)after["displayName"], Roles = RolesOf(after), Groups = GroupsOf(after) };
        return await Get<LocalAccountService>().EditAsync(edited, caller, cancellationToken);
    }

    private async Task<AppliedChange> ErasePersonAsync(AdminChange change, Caller caller, CancellationToken cancellationToken)
    {
        var reason = (string)change.After!["reason"]!;
        var erasure = await Get<PersonalDataService>().EraseAsync(SubjectOf(change), caller, reason, after: null, cancellationToken);
        return new AppliedChange.PersonErased(SubjectOf(change), reason, erasure);
    }

    private async Task<AppliedChange> ChangeRequestAsync(AdminChange change, Caller caller, CancellationToken cancellationToken)
    {
        var after = change.After!;
        var reason = (string?)after["reason"];
        ApprovalCommand command = change.Type switch
        {
            "request.overridden" =>
                new ApprovalCommand.Override(caller, Enum.Parse<Outcome>((string)after["status"]!, ignoreCase: true), reason!)
                {
                    Inputs = after["inputs"] is { } inputs ? new RawJson(inputs.ToJsonString()) : null,
                },
            "request.approver-replaced" => new ApprovalCommand.Replace(caller, ApproverIn(change.Before!), ApproverIn(after), reason),
            "request.erased" => new ApprovalCommand.Erase(caller, reason!),
            _ => throw new InvalidOperationException($"A change of type {change.Type} cannot be applied."),
        };
        var target = Guid.Parse(ProposedChange.NameOf(change));
        return Done((await Get<ApprovalCommandService>().SendAsync(target, command, cancellationToken)).Refusal);

        static Principal ApproverIn(JsonObject state) => Principal.Parse((string)state["approver"]!);
    }
}
