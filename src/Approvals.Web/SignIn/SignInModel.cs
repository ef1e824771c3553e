using Approvals.Http.Authentication;
using Approvals.Http.Authentication.SignIn;
using Approvals.Http.Authentication.Tokens;
using Approvals.Http.Binding;
using Approvals.Web.Components;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Web.SignIn;

/// <summary>The sign-in methods that the page offers, and what the user has entered.</summary>
public sealed record SignInModel(string ReturnUrl, bool OffersProvider, bool OffersPassword, bool OffersDevelopment)
{
    public string Name { get; init; } = "";

    public DevSignInForm Development { get; init; } = DevSignInForm.Default;

    public string? Fault { get; init; }

    /// <summary>Set if the OpenID provider signed the user in without a name.</summary>
    public SignInFault? Nameless { get; init; }

    /// <summary>True if the user is signed in, but too long ago to change permissions.</summary>
    public bool IsRenewal { get; init; }

    public static SignInModel For(HttpContext context, string returnUrl)
    {
        var options = context.RequestServices.GetRequiredService<AuthOptions>();
        var offersDevelopment = options.DevSignIn && OnThisMachine.Sent(context.Request);
        return new SignInModel(returnUrl, options.Oidc is not null, options.LocalAccounts, offersDevelopment);
    }

    /// <summary>Fills in the form for a user who has to sign in again.</summary>
    public SignInModel WithCurrentUser(HttpContext context)
    {
        if (context.GetIdentity() is not { IsSession: true } session || CallerFilters.HasRecentSignIn(context))
            return this;
        if (session.PasswordId is not null)
            return this with { IsRenewal = true, Name = session.Self.Name };
        var development = Development with
        {
            Roles = string.Join(", ", RoleNames.Of(session.Roles)),
            Groups = GroupsField.Text(session.Groups),
        };
        return this with { IsRenewal = true, Name = OffersDevelopment ? session.Self.Name : "", Development = development };
    }

    public RazorComponentResult Refuse(string fault, int status) => (this with { Fault = fault }).Render(status);

    public RazorComponentResult Render(int status = StatusCodes.Status200OK) =>
        new(typeof(SignInPage), new Dictionary<string, object?>(StringComparer.Ordinal) { [nameof(SignInPage.Model)] = this })
        {
            StatusCode = status,
            PreventStreamingRendering = true,
        };
}
