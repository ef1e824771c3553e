using System.Globalization;
using Approvals.Application.Audit;
using Approvals.Application.Exports;
using Approvals.Common.Text;
using Approvals.Domain.PersonalData;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Facts.Naming;

namespace Approvals.Application.Evidence;

/// <summary>Finds the rows of <c>exceptions.csv</c>. What is true of most requests goes into the summary instead.</summary>
internal sealed class ExceptionFinder(
    LoggedActs acts, Parties parties, GrantFinder grants, WeakeningFinder weakenings, EvidenceSummary summary)
{
    public const string Header =
        "exception,id,title,status,decidedAt,requester,initiator,policy,actor,keyCreatedBy,relation,voter,details,logPosition,"
        + $"displayName,{DeploymentColumns.Header}\r\n";

    private const string FreezeExemption = "freeze-exemption";

    private readonly SamePersonFinder samePerson = new(acts.Links, parties);

    public async Task<IEnumerable<string?[]>> RowsOfAsync(ExportedRequest request)
    {
        var approval = request.Approval;
        var starters = await StartersOfAsync(approval);
        var findings = new List<ExceptionFinding>();
        if (approval.Decision is { Cause: Cause.Override } decision)
        {
            var act = acts.OverrideOf(approval.Id);
            var actor = decision.By is [var by, ..] ? await parties.OfAsync(by, act?.Via) : null;
            findings.Add(new("override", actor, actor?.RelationTo(starters)) { Details = decision.Reason, Position = act?.Position });
            if (HasOverriddenFreeze(request))
                findings.Add(findings[^1] with { Type = FreezeExemption });
        }

        findings.AddRange(await FindExemptionsAsync(approval, starters));
        if (approval.Decision is { Cause: Cause.Timeout, Outcome: Outcome.Approved })
            findings.Add(new("approved-by-timeout", null, null));
        var involved = starters.ToList();
        foreach (var vote in approval.Votes)
            involved.Add((await parties.OfAsync(vote.By), "voter"));
        findings.AddRange(await samePerson.FindAsync(approval, starters));
        findings.AddRange(await grants.FindAsync(approval, starters));
        findings.AddRange(await FindReplacementsAsync(approval, involved));
        findings.AddRange(await weakenings.FindAsync(approval, involved));
        summary.Add(approval, starters[0].Party, findings);
        return findings.Select(finding => RowOf(approval, finding));
    }

    private static string?[] RowOf(Approval.Decided approval, ExceptionFinding finding) =>
    [
        finding.Type, approval.Id.ToString(), approval.Request.Title, approval.Decision.Outcome.ToString().ToLowerInvariant(),
        UtcJsonConverter.Text(approval.Decision.At), approval.Request.Requester.Text, approval.Request.StartedBy?.Text,
        approval.Request.Policy?.Name, finding.Actor?.Name.Text, string.Join('\n', finding.Actor?.Creators ?? []), finding.Relation,
        finding.Voter?.Text, DetailsOf(approval, finding), finding.Position?.ToString(CultureInfo.InvariantCulture),
        RequestName.Of(approval).Line,
        .. DeploymentColumns.Of(approval),
    ];

    /// <summary>A finding also affects the requests that this one's allowance has approved, which have no rows of their own.</summary>
    private static string? DetailsOf(Approval.Decided approval, ExceptionFinding finding) => approval.Allowance?.Used is [_, ..] uses
        ? $"{finding.Details} (its allowance approved {Quantity.Of(uses.Count, "more request")})".TrimStart()
        : finding.Details;

    /// <summary>Only the event names the freezes, so an erased request is listed as a plain override.</summary>
    private static bool HasOverriddenFreeze(ExportedRequest request) => request.Problem is null && request.Rows
        .Where(row => row.Payload is not null)
        .Select(row => EventCodec.Read(request.Approval.Id, row.Version, row.At, row.Payload!).Event)
        .Any(happened => happened is ApprovalEvent.Decided { Freezes.Count: > 0 });

    private async Task<List<ExceptionFinding>> FindExemptionsAsync(Approval approval, List<(Party Party, string Role)> starters)
    {
        var findings = new List<ExceptionFinding>();
        foreach (var (index, exemption) in approval.Exemptions.Index())
        {
            var act = acts.ExemptionsOf(approval.Id).ElementAtOrDefault(index);
            var actor = await parties.OfAsync(exemption.By, act?.Via);
            findings.Add(new(FreezeExemption, actor, actor.RelationTo(starters)) { Details = exemption.Reason, Position = act?.Position });
        }

        return findings;
    }

    /// <returns>The requester comes first.</returns>
    private async Task<List<(Party Party, string Role)>> StartersOfAsync(Approval approval)
    {
        var request = approval.Request;
        List<(Party Party, string Role)> starters = [(await parties.OfAsync(request.Requester), "requester")];
        foreach (var name in (request.OtherStarters ?? []).Prepend(request.Initiator).OfType<Principal>())
            starters.Add((await parties.OfAsync(name), "initiator"));
        return starters;
    }

    private async Task<List<ExceptionFinding>> FindReplacementsAsync(Approval approval, List<(Party Party, string Role)> involved)
    {
        var findings = new List<ExceptionFinding>();
        var changes = await ManagerChangesAsync(approval, involved[0].Party);
        var replacements = ReplacementsIn(approval, involved[0].Party).Concat(changes);
        foreach (var (act, details) in replacements.Where(replacement => !replacement.Act.IsApproved))
        {
            if (await parties.ActorOfAsync(act) is { } actor && actor.RoleAmong(involved) is { } role)
                findings.Add(new("approver-replaced", actor, role) { Details = details, Position = act.Position });
        }

        return findings;
    }

    private async Task<IEnumerable<(LoggedAct Act, string? Details)>> ManagerChangesAsync(Approval approval, Party requester)
    {
        var request = approval.Request;
        var lookups = (request.Routing?.Sources ?? []).SelectMany(source => source.Lookups);
        // An erasure removes the lookups from the request.
        var isUnknown = approval is Approval.Decided { Erased: true, Request.Policy: not null };
        if (!isUnknown && lookups.All(result => result.Lookup != Lookup.Manager.Text))
            return [];
        var from = approval.CreatedAt.AddDays(-1);
        var users = requester.Names.Append(request.Initiator).OfType<Principal>().Distinct();
        var changes = acts.ManagerChangesOf(users, from, approval.CreatedAt).ToList();
        var ofErased = acts.ManagerChangesOfErased(from, approval.CreatedAt).Except(changes).ToList();
        var mayBeErased = ofErased.Count > 0 && await parties.MayBeErasedAsync(request.Initiator ?? request.Requester);
        return Describe(changes, "Changed the requester's manager")
            .Concat(Describe(mayBeErased ? ofErased : [], "Changed the manager of an erased user, who may be the requester"));

        static IEnumerable<(LoggedAct, string?)> Describe(List<LoggedAct> found, string? details) => found.Select(act => (act, details));
    }

    /// <summary>The replacements on the request, and the changes on the day before it that can have chosen other approvers.</summary>
    private IEnumerable<(LoggedAct Act, string? Details)> ReplacementsIn(Approval approval, Party requester)
    {
        foreach (var act in acts.ReplacementsOf(approval.Id))
            yield return (act, null);
        var sources = approval.Request.Routing?.Sources ?? [];
        var from = approval.CreatedAt.AddDays(-1);
        var replaced = sources.Where(source => source.Fallback is not null).ToList();
        if (replaced.Count == 0)
            yield break;
        var context = approval.Request.Context.Parse();
        var lookups = replaced.SelectMany(source => source.Lookups).ToList();
        var groups = lookups.Select(result => new Lookup(result.Lookup).GroupIn(context)).OfType<Principal>();
        var names = replaced.SelectMany(source => source.Approvers()).Union(groups).ToList();
        names.AddRange(lookups.SelectMany(result => UsersOf(result.Lookup, approval, requester)));
        foreach (var (user, act) in acts.Removals(from, approval.CreatedAt))
        {
            if (Concerns(names, user, act))
                yield return (act, $"Changed the access of {user} before the policy used its fallback");
        }
    }

    /// <summary>A request and the log use different pseudonyms, so one erased user may be any other.</summary>
    private static bool Concerns(List<Principal> approvers, string user, LoggedAct removal)
    {
        if (removal.Group is not null)
            return approvers.Contains(removal.Group);
        return approvers.Exists(name => name.Text == user
            || removal.EarlierGroups.Contains(name.Text, StringComparer.Ordinal)
            || (PersonEraser.IsErased(user) && PersonEraser.IsErased(name.Text)));
    }

    /// <summary>The users whom a lookup would have found if they had been able to vote.</summary>
    private IEnumerable<Principal> UsersOf(string lookup, Approval approval, Party requester)
    {
        if (lookup == Lookup.Owner.Text)
            return requester.CreatorNames;
        if (lookup != Lookup.Manager.Text)
            return [];
        return requester.Names.Append(approval.Request.Initiator).OfType<Principal>()
            .Select(user => AdminRows.PrincipalOf(acts.ManagerOf(user, approval.CreatedAt)))
            .OfType<Principal>();
    }
}
