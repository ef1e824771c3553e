using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Antiforgery;

namespace Approvals.Web.SignIn;

/// <summary>The page on which users ask for a reset link. It reads no account, so it cannot reveal which accounts exist.</summary>
public static class ForgotPasswordPages
{
    public const string Path = "/forgot-password";

    internal static void MapForgotPassword(this RouteGroupBuilder pages)
    {
        var page = pages.MapGroup(Path).AddEndpointFilter(PageHeaders.AddAsync).AddEndpointFilter(PageFaults.CatchAsync);
        page.AddEndpointFilter(FormLimits.EnforceAsync).AddEndpointFilter(RequireEmailAsync);
        page.MapGet("", Show);
        page.MapPost("", Submit);
    }

    private static ValueTask<object?> RequireEmailAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var services = invocation.HttpContext.RequestServices;
        if (services.GetRequiredService<AuthOptions>().LocalAccounts && services.GetRequiredService<IAccountMailer>().IsConfigured)
            return next(invocation);
        var error = new ErrorModel(404, "This server can't email reset links", "Ask an operator to reset your password.")
        {
            ExitPath = "/sign-in",
            ExitLabel = "Back to sign-in",
        };
        return ValueTask.FromResult<object?>(Page.Of<ErrorPage>(error, StatusCodes.Status404NotFound));
    }

    private static IResult Show(HttpContext context) =>
        Page.Of<ForgotPasswordPage>(new ForgotPasswordModel("") { IsSubmitted = context.Request.Query.ContainsKey("sent") });

    private static async Task<IResult> Submit(HttpContext context, AccountMailQueue mail, IAntiforgery antiforgery)
    {
        if (!context.Request.HasFormContentType || !await antiforgery.IsRequestValidAsync(context))
            return Refuse("", FormCookie.DescribeRefusal(context), StatusCodes.Status400BadRequest);
        var form = await BodyReader.ReadFormAsync(context);
        if (RepeatedFields.Find(form) is { } repeated)
            return Refuse("", RepeatedFields.Describe(repeated), StatusCodes.Status400BadRequest);
        var typed = form["name"].ToString();
        if (UserNames.Parse(typed) is { } name && !mail.AddRecovery(name))
            return Refuse(typed, "Too many emails are waiting. Try again in a few minutes.", StatusCodes.Status503ServiceUnavailable);
        return new SeeOther(Path + "?sent=true");
    }

    private static IResult Refuse(string name, string error, int status) =>
        Page.Of<ForgotPasswordPage>(new ForgotPasswordModel(name) { Error = error }, status);
}
