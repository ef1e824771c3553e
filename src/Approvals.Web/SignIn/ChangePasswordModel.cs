using Approvals.Domain.Principals;

namespace Approvals.Web.SignIn;

public sealed record ChangePasswordModel(Principal Name)
{
    public bool IsDone { get; init; }

    public string? CurrentError { get; init; }

    public string? PasswordError { get; init; }
}
