using System.Net;
using Approvals.Api.Accounts;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Passwords;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.Authentication.SignIn;
using Approvals.Http.Binding;
using Approvals.Web.Guards;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Web.SignIn;

/// <summary>Signs people in and out in a browser.</summary>
public static class SignInEndpoints
{
    /// <summary>Redirects to the sign-in page of the OpenID provider.</summary>
    public const string ProviderPath = "/sign-in/provider";

    public static void MapSignIn(this IEndpointRouteBuilder app)
    {
        var pages = app.MapGroup("").ExcludeFromDescription();
        pages.MapGet("/sign-in", Show);
        pages.MapPost("/sign-in", SignInAsync).AddEndpointFilter(PageFaults.CatchAsync);
        pages.MapGet(ProviderPath, AtProvider);
        pages.MapPost("/sign-out", SignOutAsync);
        pages.MapInvitationPages();
    }

    private static RazorComponentResult Show(HttpContext context, AuthOptions options, string? returnUrl, string? failed)
    {
        var nameless = failed is null ? null : context.RequestServices.GetService<SignInFaults>()?.Find(context);
        return Page(
            context, options, DevSignInForm.Empty(ReturnUrl.Of(context, returnUrl)), failed is not null && nameless is null ? "Sign-in failed. Please try again." : null, nameless: nameless);
    }

    /// <summary>
    /// A link and not a form, because our content security policy lets no form lead to another site. The request changes nothing here. Another site
    /// cannot sign anybody in without a word: its links lead to the sign-in page.
    /// </summary>
    private static IResult AtProvider(HttpContext context, AuthOptions options, string? returnUrl)
    {
        if (options.Oidc is null)
            return Results.NotFound();
        var page = ReturnUrl.Of(context, returnUrl);
        return context.Request.Headers["Sec-Fetch-Site"] is ["cross-site" or "same-site"]
            ? Results.Redirect(context.Links().To(ReturnUrl.SignInFor(context, page)))
            : Results.Challenge(new() { RedirectUri = context.Links().To(page) }, [OidcSignIn.Scheme]);
    }

    private static async Task<IResult> SignInAsync(HttpContext context, AuthOptions options, IAntiforgery antiforgery)
    {
        var isDevelopment = options.DevSignIn && OnThisMachine.Sent(context.Request);
        if (!isDevelopment && !(options.LocalAccounts && context.Request.HasFormContentType && (await BodyReader.ReadFormAsync(context)).ContainsKey("password")))
        {
            var refusal = options.DevSignIn ? "Development sign-in is available only from the machine that runs the server." : "This sign-in method is turned off.";
            return Page(context, options, DevSignInForm.Empty(ReturnUrl.Home), refusal, StatusCodes.Status403Forbidden);
        }

        if (!context.Request.HasFormContentType || !await antiforgery.IsRequestValidAsync(context))
            return Page(context, options, DevSignInForm.Empty(ReturnUrl.Home), "The form has expired. Please try again.", StatusCodes.Status400BadRequest);
        var fields = await BodyReader.ReadFormAsync(context);
        var form = DevSignInForm.Read(context, fields);
        if (RepeatedFields.Find(fields) is { } repeated)
            return Page(context, options, form, RepeatedFields.Describe(repeated), StatusCodes.Status400BadRequest);
        if (options.LocalAccounts && (!isDevelopment || !string.IsNullOrEmpty(fields["password"])))
            return await WithPasswordAsync(context, options, form, fields["password"].ToString());
        var (identity, fault) = form.Check();
        if (identity is null)
            return Page(context, options, form, fault, StatusCodes.Status400BadRequest);
        await Session.StartAsync(context, identity);
        return new SeeOther(form.ReturnUrl);
    }

    /// <summary>The response is the same for a wrong password and for a name that has no account.</summary>
    private static async Task<IResult> WithPasswordAsync(HttpContext context, AuthOptions options, DevSignInForm form, string password)
    {
        var check = UserNames.Parse(form.Name) is { } name ? await context.RequestServices.GetRequiredService<PasswordSignIn>().SignInAsync(context, name, password) : default;
        if (check.PasswordId is not null)
            return new SeeOther(form.ReturnUrl);
        var (error, status) = PasswordForms.RefusalOf(context, check, "Incorrect name or password.");
        return Page(context, options, form, error, status);
    }

    private static async Task<IResult> SignOutAsync(HttpContext context, AuthOptions options, IAntiforgery antiforgery, ILogger<SessionTickets> log)
    {
        if (!await antiforgery.IsRequestValidAsync(context))
            return Page(context, options, DevSignInForm.Empty(ReturnUrl.Home), "You were not signed out because the page had expired. Please try again.", StatusCodes.Status400BadRequest);
        await Session.EndAsync(context);
        if (options.Oidc is null || context.GetIdentity()?.PasswordId is not null)
            return new SeeOther("/sign-in");
        ProviderSignOut.Remember(context);
        return await ProviderSignOut.FindAddressAsync(context, log) is not { } provider ? new SeeOther("/sign-in") : new RazorComponentResult(
            typeof(SignedOutPage), new Dictionary<string, object?>(StringComparer.Ordinal) { [nameof(SignedOutPage.Provider)] = provider })
        { PreventStreamingRendering = true };
    }

    private static RazorComponentResult Page(
        HttpContext context, AuthOptions options, DevSignInForm form, string? fault, int status = StatusCodes.Status200OK, SignInFault? nameless = null) =>
        new(typeof(SignInPage), new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            [nameof(SignInPage.Form)] = form,
            [nameof(SignInPage.Fault)] = fault,
            [nameof(SignInPage.Nameless)] = nameless,
            [nameof(SignInPage.AtProvider)] = options.Oidc is not null,
            [nameof(SignInPage.WithPassword)] = options.LocalAccounts,
            [nameof(SignInPage.ByName)] = options.DevSignIn && OnThisMachine.Sent(context.Request),
        })
        {
            StatusCode = status,
            PreventStreamingRendering = true,
        };
}

/// <summary>
/// Whether a request certainly comes from a person on this machine. Behind a proxy on this machine every request has a local address, and a page of
/// another site can use a host name that points to this machine. So a header of a proxy, or a host name that is not local, means no.
/// </summary>
public static class OnThisMachine
{
    private static readonly string[] ProxyHeaders =
    [
        "Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Original-For", "X-Original-Host", "X-Original-Proto",
        "X-Real-IP", "X-Client-IP", "X-Cluster-Client-IP", "True-Client-IP", "CF-Connecting-IP", "Fastly-Client-IP", "X-Envoy-External-Address", "Via",
    ];

    public static bool Sent(HttpRequest request) =>
        request.HttpContext.Connection.RemoteIpAddress is { } address && IPAddress.IsLoopback(address)
        && IsLocalName(request.Host.Host)
        && !ProxyHeaders.Any(request.Headers.ContainsKey);

    private static bool IsLocalName(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address));
}
