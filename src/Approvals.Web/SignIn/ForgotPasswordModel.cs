namespace Approvals.Web.SignIn;

/// <param name="Name">As typed. It is shown again only with an error.</param>
public sealed record ForgotPasswordModel(string Name)
{
    public bool IsSubmitted { get; init; }

    public string? Error { get; init; }
}
