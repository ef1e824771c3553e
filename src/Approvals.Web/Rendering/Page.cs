using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Web.Rendering;

/// <summary>Renders pages, fragments and cards. All of them are Razor components and are rendered completely before the first byte is sent.</summary>
internal static class Page
{
    /// <summary>A request with this header gets only the title and the <c>main</c> element, which a script puts into the open page.</summary>
    public const string FragmentHeader = "X-Fragment";

    public static bool IsFragment(HttpContext context) => context.Request.Headers.ContainsKey(FragmentHeader);

    /// <summary>True if the fragment is for an open review view, whichever URL of the request it comes from.</summary>
    public static bool IsFragmentOfReviewView(HttpContext context) => context.Request.Headers[FragmentHeader] == "review";

    /// <typeparam name="TComponent">A component with one parameter, <c>Model</c>.</typeparam>
    public static IResult Of<TComponent>(object model, int status = StatusCodes.Status200OK)
        where TComponent : IComponent =>
        new RazorComponentResult<TComponent>(new Dictionary<string, object?>(StringComparer.Ordinal) { ["Model"] = model })
        {
            StatusCode = status,
            PreventStreamingRendering = true,
        };
}
