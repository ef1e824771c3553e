using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Domain.Accounts;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Passwords;
using Approvals.Http.Binding;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Antiforgery;

namespace Approvals.Web.SignIn;

/// <summary>The page behind a setup, invitation or reset link. Only a submitted form uses the link up, so link previews and scanners are harmless.</summary>
internal static class InvitationPages
{
    public static void MapInvitationPages(this RouteGroupBuilder pages)
    {
        var link = pages.MapGroup(Invitations.PathPrefix + "{token}").AddEndpointFilter(PageHeaders.AddAsync).AddEndpointFilter(PageFaults.CatchAsync);
        link.MapGet("", Show);
        link.MapPost("", Accept).AddEndpointFilter(FormLimits.EnforceAsync);
    }

    private static async Task<IResult> Show(HttpContext context, string token) => PageOf(await ReadAsync(context, token), StatusCodes.Status200OK);

    private static async Task<IResult> Accept(
        HttpContext context, string token, AuthOptions auth, PasswordSignIn signIn, IAntiforgery antiforgery)
    {
        var model = await ReadAsync(context, token);
        if (model.Invitation is not { } invitation || !context.Request.HasFormContentType || !await antiforgery.IsRequestValidAsync(context))
            return PageOf(model with { Error = FormCookie.DescribeRefusal(context) }, StatusCodes.Status400BadRequest);
        var form = await BodyReader.ReadFormAsync(context);
        if (RepeatedFields.Find(form) is { } repeated)
            return PageOf(model with { Error = RepeatedFields.Describe(repeated) }, StatusCodes.Status400BadRequest);
        var password = form["password"].ToString();
        model = model with
        {
            Name = form["name"].ToString(),
            DisplayName = form["displayName"].ToString().Trim(),
            AddsPasskey = form.ContainsKey("addPasskey") || auth.RequirePasskey,
        };
        if (invitation.Name is null && UserNames.FindErrorInNew(model.Name) is { } error)
            return PageOf(model with { NameError = error }, StatusCodes.Status422UnprocessableEntity);
        var name = invitation.Name ?? UserNames.Parse(model.Name)!;
        if (invitation.Name is null && FullNames.FindError(model.DisplayName) is { } invalid)
            return PageOf(model with { DisplayNameError = invalid }, StatusCodes.Status422UnprocessableEntity);
        if (PasswordRules.FindError(password, name) is { } weak)
            return PageOf(model with { PasswordError = weak }, StatusCodes.Status422UnprocessableEntity);
        return await signIn.AcceptAsync(context, token, name, model.DisplayName is "" ? null : model.DisplayName, password) switch
        {
            AcceptResult.Accepted => new SeeOther(model.AddsPasskey ? PasskeyPages.WelcomePath : ReturnUrl.Home),
            AcceptResult.NameTaken => PageOf(model with { NameError = "This name belongs to another user. Choose a different name." }, StatusCodes.Status409Conflict),
            _ => PageOf(model with { Invitation = null }, StatusCodes.Status404NotFound),
        };
    }

    private static async Task<InvitationModel> ReadAsync(HttpContext context, string token)
    {
        context.KeepOutOfCaches();
        var services = context.RequestServices;
        return new InvitationModel(
            Invitations.PathPrefix + token,
            services.GetRequiredService<AuthOptions>().LocalAccounts ? await services.GetRequiredService<Invitations>().FindAsync(token, context.RequestAborted) : null);
    }

    /// <summary>All invalid links get the same response, whatever the reason.</summary>
    private static IResult PageOf(InvitationModel model, int status) => Page.Of<InvitationPage>(model, model.Invitation is null ? StatusCodes.Status404NotFound : status);
}
