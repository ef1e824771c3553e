using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>The out-of-office delegate of a user who has a local account.</summary>
[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class DelegateAccountTests(SharedLocalSite shared)
{
    public static TheoryData<string> Databases => Providers;

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [Fact]
    public async Task Name_without_an_account_is_refused_unless_the_absence_has_ended()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["approver"]);
        using var bob = await site.JoinWithFullNameAsync(Bob, "Bob Marsh");

        foreach (var start in (string[])["2020", "2098"])
        {
            var refused = await SaveAsync(ann, Unique.LocalPartOf(Bob), start);
            refused.VisibleText().ShouldContain("No active account has this name.");
            (await ann.SubmitAsync(refused, "/settings")).Status.ShouldBe(422);
        }

        (await ann.GetAsync("/api/preferences")).Text.ShouldNotContain("bob");
        (await SaveAsync(ann, Unique.LocalPartOf(Bob), "2020", "2021")).Status.ShouldBe(303);
    }

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Full_name_selects_an_account_if_only_one_has_it(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var ann = await site.JoinWithFullNameAsync(Ann, "Ann Lee");
        using var bob = await site.JoinWithFullNameAsync(Bob, "Bob Ruiz");
        var evaName = Unique.Email("eva");
        using var eva = await site.JoinWithFullNameAsync(evaName, "Éva Öst");

        foreach (var (typed, account) in ((string, string)[])[("Bob Ruiz", Bob), ("Éva Öst", evaName), ("bob ruiz", Bob)])
        {
            (await SaveAsync(ann, typed)).Status.ShouldBe(303, typed);
            (await ann.GetAsync("/api/preferences")).Text.ShouldContain("user:" + account);
        }

        (await SaveAsync(ann, "Ann Lee")).VisibleText().ShouldContain("cannot be your own delegate");
        using var namesake = await site.JoinWithFullNameAsync(Unique.Email("ruiz"), "Bob Ruiz");
        (await SaveAsync(ann, "Bob Ruiz")).VisibleText().ShouldContain("Several people have this name.");
    }

    private static Task<BrowserResponse> SaveAsync(BrowserClient browser, string name, string from = "2098", string to = "2099") =>
        SubmitAsync(browser, "/settings", ("awayFrom", from + "-07-01T08:00"), ("awayTo", to + "-07-01T08:00"), ("standIn", name));
}
