using System.Globalization;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.NamedPolicies;

/// <summary>The named policies in words, with their versions. Operators and auditors see all, others those under which they may ask.</summary>
internal static class PolicyPages
{
    public static void MapPolicyPages(this RouteGroupBuilder pages)
    {
        pages.MapGet("/policies", List);
        pages.MapGet("/policies/{name}", Show);
    }

    private static async Task<IResult> List(HttpContext context, NamedPolicyService policies, UnmetPolicies unmet, TimeProvider time)
    {
        var person = context.Person();
        var model = new PolicyListModel([.. await policies.VisibleAsync(person)], person.ReadsEverything, time.GetUtcNow());
        var lacking = person.ReadsEverything ? await unmet.FindAsync(context.RequestAborted) : [];
        return Page.Of<PolicyListPage>(model with { CanEdit = person.Is(Roles.Operator), Unmet = lacking });
    }

    private static async Task<IResult> Show(
        string name, HttpContext context, NamedPolicyService policies, PolicyChanges changes, TimeProvider time)
    {
        var history = PolicyValidator.IsName(name) ? await policies.HistoryAsync(name, context.Person(), context.RequestAborted) : [];
        var version = int.TryParse(context.Request.Query["version"], NumberStyles.None, CultureInfo.InvariantCulture, out var asked) ? asked : (int?)null;
        // A deletion has the version and the terms of what it deleted.
        if (history.FirstOrDefault(change => version is null || change.Version == version) is not { } policy)
            return Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
        // Requesters do not see the warnings, because a warning describes a way around the policy.
        var warnings = context.Person().ReadsEverything && !policy.IsDeleted ? await changes.WarningsAsync(policy, context.RequestAborted) : [];
        return Page.Of<PolicyPage>(new PolicyModel(policy, history, time.GetUtcNow())
        {
            Warnings = warnings,
            CanEdit = context.Person().Is(Roles.Operator),
            ReadsEverything = context.Person().ReadsEverything,
            IsSaved = context.Request.Query.ContainsKey(FormResult.Parameter),
        });
    }
}
