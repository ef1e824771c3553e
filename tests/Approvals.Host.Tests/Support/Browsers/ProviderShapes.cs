namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>
/// The claims that providers send about one person, as their own documentation shows them, when they are set up as in docs/operate/sso.md.
/// </summary>
internal static class ProviderShapes
{
    private const string Ann = "ann@example.com";

    /// <summary>Entra, with its app roles. Its userinfo endpoint belongs to Microsoft Graph and knows neither roles nor groups.</summary>
    public static Dictionary<string, object> Entra => new()
    {
        ["idToken"] = new Dictionary<string, object>
        {
            ["name"] = "Ann Lee",
            ["oid"] = "cb7eda1b-d09a-419e-b8bb-37836ebc6abd",
            ["preferred_username"] = Ann,
            ["rh"] = "0.AXo",
            ["roles"] = new[] { "requester", "approver" },
            ["tid"] = "833ced3d-cb2e-41de-92f1-29e2af035ddc",
            ["uti"] = "x",
            ["ver"] = "2.0",
            ["groups"] = new[] { "engineering", "all staff" },
        },
        ["userinfo"] = new Dictionary<string, object> { ["name"] = "Ann Lee", ["given_name"] = "Ann", ["family_name"] = "Lee", ["picture"] = "https://graph.microsoft.com/v1.0/me/photo/$value" },
    };

    /// <summary>Okta's org authorization server. With an access token it gives a thin ID token, and the rest at the userinfo endpoint.</summary>
    public static Dictionary<string, object> Okta => new()
    {
        ["idToken"] = new Dictionary<string, object> { ["ver"] = 1, ["amr"] = new[] { "pwd", "mfa" }, ["idp"] = "00oixa26ycdNcX0VT0h7" },
        ["userinfo"] = new Dictionary<string, object>
        {
            ["name"] = "Ann Lee",
            ["locale"] = "en-US",
            ["email"] = Ann,
            ["email_verified"] = true,
            ["preferred_username"] = "ann.lee",
            ["given_name"] = "Ann",
            ["family_name"] = "Lee",
            ["zoneinfo"] = "America/Los_Angeles",
            ["updated_at"] = 1_601_285_210,
            ["groups"] = new[] { "Everyone", "engineering" },
        },
    };

    public static Dictionary<string, object> Keycloak => new()
    {
        ["idToken"] = new Dictionary<string, object>
        {
            ["acr"] = "1",
            ["email_verified"] = true,
            ["name"] = "Ann Lee",
            ["preferred_username"] = "ann",
            ["given_name"] = "Ann",
            ["family_name"] = "Lee",
            ["email"] = Ann,
            ["realm_access"] = new { roles = new[] { "offline_access", "default-roles-staff", "requester", "approver" } },
            ["groups"] = new[] { "engineering" },
        },
        ["userinfo"] = new Dictionary<string, object> { ["email_verified"] = true, ["name"] = "Ann Lee", ["preferred_username"] = "ann", ["email"] = Ann },
    };

    public static Dictionary<string, object> Google => new()
    {
        ["idToken"] = new Dictionary<string, object>
        {
            ["hd"] = "example.com",
            ["email"] = Ann,
            ["email_verified"] = true,
            ["name"] = "Ann Lee",
            ["given_name"] = "Ann",
            ["family_name"] = "Lee",
            ["picture"] = "https://lh3.googleusercontent.com/a/x",
        },
        ["userinfo"] = new Dictionary<string, object> { ["name"] = "Ann Lee", ["email"] = Ann, ["email_verified"] = true, ["hd"] = "example.com" },
    };

    public static Dictionary<string, object> Auth0 => new()
    {
        ["idToken"] = new Dictionary<string, object>
        {
            ["nickname"] = "ann",
            ["name"] = Ann,
            ["picture"] = "https://s.gravatar.com/avatar/x",
            ["updated_at"] = "2026-01-02T03:04:05.678Z",
            ["email"] = Ann,
            ["email_verified"] = true,
            ["https://approvals.example.com/roles"] = new[] { "requester", "approver" },
            ["https://approvals.example.com/groups"] = new[] { "engineering" },
        },
        ["userinfo"] = new Dictionary<string, object> { ["nickname"] = "ann", ["name"] = Ann, ["email"] = Ann, ["email_verified"] = true },
    };

    /// <summary>The claims of one account without one of them, wherever it stands.</summary>
    public static Dictionary<string, object> Without(this Dictionary<string, object> account, string claim) =>
        account.ToDictionary(part => part.Key, part => (object)((Dictionary<string, object>)part.Value).Where(entry => entry.Key != claim).ToDictionary());

    /// <summary>The claims of one account with others in the ID token.</summary>
    public static Dictionary<string, object> With(this Dictionary<string, object> account, string claim, object value) =>
        account.ToDictionary(part => part.Key, part => part.Key == "idToken" ? ((Dictionary<string, object>)part.Value).Append(new(claim, value)).ToDictionary() : part.Value);
}
