namespace Approvals.Host.Tests.Support.Services;

public sealed record User(string Name, string Token)
{
    public static User Of(string name, string[] roles, params string[] groups) =>
        new(name, Testing.Tokens.Create(name, roles, groups));

    public static User Issued(DateTimeOffset at, string name, string[] roles, params string[] groups) =>
        new(name, Testing.Tokens.Create(name, roles, groups, issued: at));

    public static User Approver(string name, params string[] groups) => Of(name, ["approver"], groups);
}
