using Approvals.Domain.Principals;
using Approvals.Web.Errors;
using Approvals.Web.Rendering;

namespace Approvals.Web.Guards;

/// <summary>Restricts a group of pages to roles.</summary>
internal static class RoleGuard
{
    /// <param name="roles">Any one of these roles is enough.</param>
    /// <param name="name">The role that the error page names.</param>
    public static RouteGroupBuilder For(this RouteGroupBuilder pages, Roles roles, string name) => pages.MapGroup("").AddEndpointFilter(async (invocation, next) =>
        (invocation.HttpContext.Person().Roles & roles) != Roles.None ? await next(invocation) : Page.Of<ErrorPage>(ErrorModel.NotAllowed(name), StatusCodes.Status403Forbidden));
}
