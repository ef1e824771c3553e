using Approvals.Web.Rendering;

namespace Approvals.Web.Guards;

/// <summary>The route groups that apply the guards to pages and forms.</summary>
internal static class PageGroups
{
    /// <summary>A group for pages that need a signed-in person.</summary>
    public static RouteGroupBuilder MapPages(this IEndpointRouteBuilder app)
    {
        var pages = app.MapGroup("").ExcludeFromDescription();
        pages.AddEndpointFilter(PageHeaders.AddAsync).AddEndpointFilter(PageFaults.CatchAsync).AddEndpointFilter(PageGuard.RequireSignInAsync)
            .AddEndpointFilter(FormResult.ShowOnceAsync).AddEndpointFilter(PagePosition.ReadAsync)
            .AddEndpointFilter(ReaderTimeZone.ReadAsync);
        return pages;
    }

    /// <summary>A group for endpoints that receive forms.</summary>
    public static RouteGroupBuilder MapForms(this RouteGroupBuilder pages)
    {
        var forms = pages.MapGroup("");
        forms.AddEndpointFilter(FormLimits.EnforceAsync);
        forms.AddEndpointFilter(FormGuard.RequireTokenAsync).AddEndpointFilter(FormGuard.RefuseRepeatedFieldsAsync);
        forms.AddEndpointFilter(ReaderTimeZone.SaveFirstAsync);
        return forms;
    }
}
