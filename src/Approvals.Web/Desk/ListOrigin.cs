using Approvals.Domain.NamedPolicies;
using Approvals.Http.Addresses;
using Approvals.Web.Components;
using Approvals.Web.Guards;
using Approvals.Web.Layout;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.WebUtilities;

namespace Approvals.Web.Desk;

/// <summary>The list, other than the inbox, from which a request was opened. See <see cref="ListLink"/>.</summary>
/// <param name="Path">The list's path with its filters.</param>
/// <param name="NavigationKey">The key of the list's link in the navigation.</param>
public sealed record ListOrigin(string Path, string Label, string NavigationKey)
{
    /// <summary>These parameters ask for single rows, or report the result of a form, which should not be shown again.</summary>
    private static readonly string[] NotFilters = ["ids", FormResult.Parameter];

    /// <summary>The query that names this list in the URL of a request.</summary>
    public QueryString Query => QueryString.Create(ListLink.Parameter, Path);

    /// <summary>Returns null unless the URL names a list that the caller can open.</summary>
    public static ListOrigin? Of(HttpContext context) => Parse(context, context.Request.Query[ListLink.Parameter]);

    /// <summary>
    /// Carries the list through the links and forms of a request's pages. A navigation from a page that names a list is redirected to the
    /// same URL with that list. Scripts need no redirect, because they keep the page's URL and its back link.
    /// </summary>
    public static async ValueTask<object?> KeepAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        var request = context.Request;
        if (Page.IsFragment(context) || request.Query.ContainsKey(ListLink.Parameter) || OfReferrer(context) is not { } origin)
            return await next(invocation);
        return Results.Redirect(context.Links().To(request.Path + request.QueryString.Add(origin.Query)), preserveMethod: true);
    }

    private static ListOrigin? OfReferrer(HttpContext context) =>
        Uri.TryCreate(context.Request.Headers.Referer, UriKind.Absolute, out var referrer)
            ? Parse(context, QueryHelpers.ParseQuery(referrer.Query).GetValueOrDefault(ListLink.Parameter))
            : null;

    /// <summary>The result is built from a known path and a newly encoded query, so that it cannot lead anywhere else.</summary>
    private static ListOrigin? Parse(HttpContext context, string? back)
    {
        if (!ReturnUrl.IsLocal(back))
            return null;
        var parts = back!.Split('?', 2);
        var query = QueryHelpers.ParseQuery(parts.ElementAtOrDefault(1));
        var filters = QueryString.Create(query.Where(parameter => !NotFilters.Contains(parameter.Key, StringComparer.Ordinal)));
        if (parts[0].Split('/') is ["", "policies", var policy] && PolicyValidator.IsName(policy))
            return new ListOrigin($"/policies/{policy}{filters}", policy, "policies");
        if (parts[0].Split('/') is ["", "freezes", var freeze, "lift"] && Guid.TryParseExact(freeze, "D", out var id))
            return new ListOrigin($"/freezes/{id}/lift", "Lift freeze", "policies");
        var link = NavigationLink.For(context.Person()).FirstOrDefault(link => link.Key != "inbox" && link.Path == parts[0]);
        return link is null ? null : new ListOrigin(link.Path + filters, link.Label, link.Key);
    }
}
