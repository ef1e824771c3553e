namespace Approvals.Web.Components;

/// <summary>Links from a list to a request, which then leads back to the list with its filters.</summary>
internal static class ListLink
{
    public const string Parameter = "back";

    /// <summary>The path of a request that is opened from the current page. Pass it to <c>Links.To</c>.</summary>
    public static string To<TId>(HttpContext context, TId approvalId) =>
        $"/approvals/{approvalId}{QueryString.Create(Parameter, context.Request.Path + FiltersOf(context.Request))}";

    /// <summary>A script that updates single rows adds their IDs to the list's query.</summary>
    private static QueryString FiltersOf(HttpRequest request) =>
        request.Query.ContainsKey("ids") ? QueryString.Create(request.Query.Where(part => part.Key != "ids")) : request.QueryString;
}
