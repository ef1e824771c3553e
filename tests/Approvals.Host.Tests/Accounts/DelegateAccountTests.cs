using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>The out-of-office delegate of a user who has a local account.</summary>
[Trait("Tier", "CI")]
public sealed class DelegateAccountTests
{
    public static TheoryData<string> Databases => Providers;

    [Fact]
    public async Task Name_without_an_account_is_refused_unless_the_absence_has_ended()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync("ann@example.com", ["approver"]);
        using var bob = await site.JoinWithFullNameAsync("bob@example.com", "Bob Ruiz");

        foreach (var start in (string[])["2020", "2098"])
        {
            var refused = await SaveAsync(ann, "bob", start);
            refused.VisibleText().ShouldContain("No active account has this name.");
            (await ann.SubmitAsync(refused, "/settings")).Status.ShouldBe(422);
        }

        (await ann.GetAsync("/api/preferences")).Text.ShouldNotContain("bob");
        (await SaveAsync(ann, "bob", "2020", "2021")).Status.ShouldBe(303);
    }

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Full_name_selects_an_account_if_only_one_has_it(string provider)
    {
        await using var site = await StartAsync(provider);
        using var ann = await site.JoinWithFullNameAsync("ann@example.com", "Ann Lee");
        using var bob = await site.JoinWithFullNameAsync("bob@example.com", "Bob Ruiz");
        using var eva = await site.JoinWithFullNameAsync("eva@example.com", "Éva Öst");

        foreach (var (typed, account) in ((string, string)[])[("Bob Ruiz", "bob"), ("Éva Öst", "eva"), ("bob ruiz", "bob")])
        {
            (await SaveAsync(ann, typed)).Status.ShouldBe(303, typed);
            (await ann.GetAsync("/api/preferences")).Text.ShouldContain($"user:{account}@example.com");
        }

        (await SaveAsync(ann, "Ann Lee")).VisibleText().ShouldContain("cannot be your own delegate");
        using var namesake = await site.JoinWithFullNameAsync("ruiz@example.com", "Bob Ruiz");
        (await SaveAsync(ann, "Bob Ruiz")).VisibleText().ShouldContain("Several people have this name.");
    }

    private static Task<BrowserResponse> SaveAsync(BrowserClient browser, string name, string from = "2098", string to = "2099") =>
        SubmitAsync(browser, "/settings", ("awayFrom", from + "-07-01T08:00"), ("awayTo", to + "-07-01T08:00"), ("standIn", name));
}
