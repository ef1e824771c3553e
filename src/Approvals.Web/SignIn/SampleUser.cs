namespace Approvals.Web.SignIn;

public sealed record SampleUser(string Name, IReadOnlyList<string> Roles, IReadOnlyList<string> Groups);
