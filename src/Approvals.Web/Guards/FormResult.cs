using Approvals.Http.Addresses;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.Requests;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.WebUtilities;

namespace Approvals.Web.Guards;

/// <summary>
/// A form reports its success by redirecting to a URL with the parameter <c>done</c>. That report is true only at that moment, so only the
/// request that follows the redirect keeps the parameter. A reload, Back or a copied link gets the page without it.
/// </summary>
internal static class FormResult
{
    public const string Parameter = "done";

    private const string CookieSuffix = "-done";

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    /// <summary>Declares that a page compares the result with the current state, and so can keep the parameter.</summary>
    public static RouteHandlerBuilder WithCheckedResult(this RouteHandlerBuilder page) => page.WithMetadata(new CheckedResult());

    public static async ValueTask<object?> ShowOnceAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        if (ReportsUncheckedResult(context))
        {
            if (CompanionCookies.Find(context, CookieSuffix) != context.Request.Query[Parameter].ToString())
                return new SeeOther(WithoutResult(context.Request));
            CompanionCookies.Delete(context, CookieSuffix);
            context.KeepOutOfCaches();
        }

        var response = await next(invocation);
        if (response is SeeOther redirect && !context.Request.IsRead() && ResultIn(redirect.Path) is { } result)
            CompanionCookies.Append(context, CookieSuffix, result, Lifetime);
        return response;
    }

    private static bool ReportsUncheckedResult(HttpContext context) =>
        context.Request.IsRead()
        && context.Request.Query.ContainsKey(Parameter)
        && context.GetEndpoint()?.Metadata.GetMetadata<CheckedResult>() is null;

    private static string WithoutResult(HttpRequest request)
    {
        var others = request.Query.Where(parameter => !parameter.Key.Equals(Parameter, StringComparison.OrdinalIgnoreCase));
        return request.Path + QueryString.Create(others);
    }

    private static string? ResultIn(string path)
    {
        var query = path.Split('#')[0].Split('?', 2).ElementAtOrDefault(1);
        return QueryHelpers.ParseQuery(query).GetValueOrDefault(Parameter);
    }

    private sealed class CheckedResult;
}
