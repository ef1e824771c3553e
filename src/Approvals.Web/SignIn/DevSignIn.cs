using Approvals.Http.Addresses;
using Approvals.Http.Authentication.Sessions;

namespace Approvals.Web.SignIn;

/// <summary>Signs a user in without a password, under any name and with any roles and groups.</summary>
internal static class DevSignIn
{
    public static async Task<IResult> SignInAsync(HttpContext context, SignInModel page)
    {
        var (identity, fault) = page.Development.Check(page.Name.Trim());
        if (identity is null)
            return page.Refuse(fault!, StatusCodes.Status400BadRequest);
        await Session.StartAsync(context, identity);
        return new SeeOther(page.ReturnUrl);
    }
}
