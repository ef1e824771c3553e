using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Requests;
using Approvals.Web.Errors;
using Approvals.Web.Rendering;

namespace Approvals.Web.Guards;

/// <summary>
/// Sends a person who is not signed in to the sign-in page, which leads back to the page that they requested. A form is answered with how to send it
/// again.
/// </summary>
internal static class PageGuard
{
    public static async ValueTask<object?> RequireSignInAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        // The settings have the person's sessions, which they may end without any role.
        if (context.GetCaller() is { Roles: Roles.None, IsAdminApprover: false } && context.Request.IsRead() && !context.Request.Path.StartsWithSegments("/settings", StringComparison.OrdinalIgnoreCase))
        {
            return context.GetIdentity()?.PasswordId is null
                ? Page.Of<NoRolePage>(context.Person(), StatusCodes.Status403Forbidden)
                : Page.Of<ErrorPage>(new ErrorModel(null, "You don't have a role yet", "Ask an operator to give you one on the People page."), StatusCodes.Status403Forbidden);
        }

        if (context.GetCaller() is not null)
            return await next(invocation);
        // A redirect would lose what the person typed. A script keeps it, and without one browsers keep it for the way back.
        if (Page.IsFragment(context))
            return Page.Of<ErrorPage>(ErrorModel.SignedOut, StatusCodes.Status401Unauthorized);
        if (HttpMethods.IsPost(context.Request.Method))
            return await SignedOutOfFormAsync(context);
        return Results.Redirect(context.Links().To(ReturnUrl.SignInFor(context, context.Request.Path + context.Request.QueryString)));
    }

    /// <summary>The person who is signed in. Only for endpoints with the filter <see cref="RequireSignInAsync"/>.</summary>
    public static Caller Person(this HttpContext context) => context.GetCaller()! with { Channel = Channel.Web };

    /// <summary>
    /// Keeps the fields of a form from one of our own pages, unless it has a password. They include the form's antiforgery token, so only
    /// the same user can submit them again.
    /// </summary>
    private static async Task<IResult> SignedOutOfFormAsync(HttpContext context)
    {
        var request = context.Request;
        if (!request.HasFormContentType || !context.RequestServices.GetRequiredService<Origins>().IsFromOwnPage(request))
            return Page.Of<ErrorPage>(ErrorModel.SignedOutOfForm, StatusCodes.Status401Unauthorized);
        if (await FormLimits.RefuseAsync(context) is { } tooLarge)
            return tooLarge;
        var unsent = UnsentForm.Of(request, await BodyReader.ReadFormAsync(context));
        var error = unsent is null ? ErrorModel.SignedOutOfForm : ErrorModel.SignedOutOf(unsent);
        return Page.Of<ErrorPage>(error, StatusCodes.Status401Unauthorized);
    }
}
