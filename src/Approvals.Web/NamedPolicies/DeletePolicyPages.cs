using System.Globalization;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.NamedPolicies;

/// <summary>The page on which an operator confirms the deletion of a policy.</summary>
internal static class DeletePolicyPages
{
    private const string Route = "/policies/{name}/delete";
    private const int MaxCounted = 100;

    private static IResult NoPolicy => Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);

    public static void MapDeletePolicyPages(this RouteGroupBuilder pages)
    {
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet(Route, (HttpContext context, string name) => ShowAsync(context, name, refusal: null));
        operators.MapForms().MapPost(Route, Delete);
    }

    private static async Task<IResult> Delete(HttpContext context, string name, PolicyChanges changes)
    {
        if (!PolicyValidator.IsName(name))
            return NoPolicy;
        var form = await BodyReader.ReadFormAsync(context);
        // No existing policy has version 0, so a form without a version deletes nothing.
        var version = int.TryParse(form["version"], NumberStyles.None, CultureInfo.InvariantCulture, out var shown) ? shown : 0;
        if (await changes.DeleteAsync(name, version, context.Person(), context.RequestAborted) is { } refusal)
            return await ShowAsync(context, name, refusal);
        return new SeeOther($"/policies/{name}");
    }

    private static async Task<IResult> ShowAsync(HttpContext context, string name, Refusal? refusal)
    {
        var policies = context.RequestServices.GetRequiredService<NamedPolicyService>();
        var current = await policies.CurrentAsync();
        if (current.Find(name) is not { } policy)
            return NoPolicy;
        if (policy.IsDeleted)
            return new SeeOther($"/policies/{name}");

        var filter = new PendingFilter { Policy = name, Sort = PendingSort.Created, Limit = MaxCounted };
        var reader = context.RequestServices.GetRequiredService<IApprovalReader>();
        var pending = await reader.PendingAsync(context.Person(), filter, context.RequestAborted);
        var listed = (await RequestersWithKeysAsync(context)).Where(policy.Binds).ToList();
        var limited = NamesOf(listed.Where(service => current.For(service).Any(other => other.Name != name)));
        var model = new DeletePolicyModel(policy, pending, [.. NamesOf(listed).Except(limited)], limited)
        {
            FreezeObstacle = (await policies.RefusalOfDeletionAsync(name, context.RequestAborted))?.Detail,
            IsOutdated = refusal?.Code == RefusalCode.VersionMismatch,
        };
        return Page.Of<DeletePolicyPage>(model, refusal is null ? StatusCodes.Status200OK : StatusCodes.Status409Conflict);
    }

    private static async Task<IEnumerable<Caller>> RequestersWithKeysAsync(HttpContext context)
    {
        var now = context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        var keys = await context.RequestServices.GetRequiredService<IApiKeyStore>().AllAsync(context.RequestAborted);
        return keys
            .Where(key => key.ExpiresAt is null || key.ExpiresAt > now)
            .Where(key => key.Roles.Contains("requester", StringComparer.OrdinalIgnoreCase))
            .Select(key => new Caller(Principal.Service(key.Name), [.. key.Groups.Select(Principal.Group)], Roles.Requester));
    }

    private static List<Principal> NamesOf(IEnumerable<Caller> services) => [.. services.Select(service => service.Name).Distinct()];
}
