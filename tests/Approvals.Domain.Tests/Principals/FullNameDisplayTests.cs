using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Principals;

/// <summary>Full names in messages, where the address is shown too.</summary>
public sealed class FullNameDisplayTests
{
    [Theory]
    [InlineData("ann@example.com", "Ann Lee", "Ann Lee (ann@example.com)")]
    [InlineData("ann@example.com", "Lee, Ann", "“Lee, Ann (ann@example.com)”")]
    [InlineData("ann@example.com", "cfo@example.com", "ann@example.com")]
    [InlineData("ann@example.com", "\u0410nn", "ann@example.com")]
    [InlineData("group", "security", "user:group")]
    public void Full_name_precedes_the_address_unless_it_could_mislead(string name, string fullName, string shown)
    {
        var user = Principal.User(name);
        ShownNames.WholeOf([user], new Dictionary<Principal, string> { [user] = fullName }).Text(user).ShouldBe(shown);
    }

    [Theory]
    [InlineData("ann@example.com", "Ann Lee", "lee@example.com", "Ann Lee")]
    [InlineData("ann@example.com", "Ann Lee", "ann@exarnple.com", "Bob Ray")]
    [InlineData("ann@example.com", "Ann", "ann (ann@example.com)", "")]
    public void Users_who_look_alike_are_shown_as_full_principals(string first, string firstName, string second, string secondName)
    {
        var fullNames = new Dictionary<Principal, string> { [Principal.User(first)] = firstName, [Principal.User(second)] = secondName };
        var names = ShownNames.WholeOf(fullNames.Keys, fullNames);
        fullNames.Keys.Select(user => names[user].Text).ShouldBe(["user:" + first, "user:" + second]);
    }
}
