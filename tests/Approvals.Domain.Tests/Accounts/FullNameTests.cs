using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Accounts;

public sealed class FullNameTests
{
    [Theory]
    [InlineData("Mary O'Neil-Smith, Jr.")]
    [InlineData("José Núñez")]
    [InlineData("Иван Петров")]
    [InlineData("李明")]
    public void Name_can_use_any_alphabet(string name) => FullNames.FindError(name).ShouldBeNull();

    [Theory]
    [InlineData("ann@example.com", "email address")]
    [InlineData("Ann\nLee", "invisible")]
    [InlineData("Ann\u202eLee", "invisible")]
    [InlineData("\u0410nn Lee", "another alphabet")]
    public void Name_cannot_pass_for_something_else(string name, string reason) =>
        FullNames.FindError(name).ShouldNotBeNull().ShouldContain(reason);
}
