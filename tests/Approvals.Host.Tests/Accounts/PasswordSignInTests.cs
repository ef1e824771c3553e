using System.Text.RegularExpressions;
using Approvals.Application.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication.Passwords;
using Approvals.Testing;
using Microsoft.AspNetCore.Identity;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class PasswordSignInTests(SharedLocalSite shared)
{
    public static TheoryData<string> Databases => Providers;

    private string Bob { get; } = Unique.Email("bob");

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Responses_are_the_same_for_existing_and_unknown_names_also_when_throttled(string provider)
    {
        var site = await shared.OnAsync(provider);
        (await site.JoinAsync(Bob)).Dispose();
        var unknown = Unique.Email("eve");
        using var browser = site.Host.Visitor();
        async Task<(int, string)> GuessAsync(string name)
        {
            var answer = await SignInAsync(browser, name, OtherPassword);
            return (answer.Status, Regex.Replace(answer.Text, "value=\"[^\"]*\"", "", RegexOptions.None, TimeSpan.FromMinutes(1)));
        }

        for (var attempt = 1; attempt <= 6; attempt++)
        {
            if (attempt == 6)
                await site.AgeAsync("sign_in_attempts", "attempted_at", TimeSpan.FromSeconds(-20));
            var known = await GuessAsync(Bob);
            known.Item1.ShouldBe(attempt <= 5 ? 401 : 429);
            (await GuessAsync(unknown)).ShouldBe(known);
        }

        (await SignInAsync(browser, Bob, Password)).Status.ShouldBe(429, "a throttled name must not confirm the right password");
        await site.AgeAsync("sign_in_attempts", "attempted_at", TimeSpan.FromMinutes(1));
        (await SignInAsync(browser, " " + Bob.ToUpperInvariant(), Password)).Status.ShouldBe(303);
    }

    [Fact]
    public void Unknown_name_costs_one_hash_like_a_known_name()
    {
        var hasher = new CountingHasher();
        using var hashes = new PasswordHashes(hasher);
        hashes.Verify(Password, new StoredPassword(Guid.NewGuid(), "hash")).ShouldBeTrue();
        hasher.Calls = 0;
        hashes.Verify(Password, stored: null).ShouldBeFalse("even if the decoy matches");
        hasher.Calls.ShouldBe(1);
    }

    [Fact]
    public async Task Concurrent_guesses_on_two_nodes_share_one_limit()
    {
        await using var first = await StartAsync("postgres");
        await using var second = await StartAsync("sqlite", ("Database:Provider", "postgres"), ("Database:ConnectionString", first.Database.ConnectionString));
        (await first.JoinAsync(Bob)).Dispose();
        // Raises the delay to 15 minutes after the next failure, so that a paused test process cannot outlast it.
        (await SignInAsync(first.Host.Visitor(), Bob, OtherPassword)).Status.ShouldBe(401);
        await first.SqlAsync("UPDATE sign_in_attempts SET failures = 20");
        await first.AgeAsync("sign_in_attempts", "attempted_at", TimeSpan.FromMinutes(16));

        var answers = await Task.WhenAll(Enumerable.Range(0, 12).Select(i => SignInAsync((i % 2 == 0 ? first : second).Host.Visitor(), Bob, OtherPassword)));
        answers.Select(answer => answer.Status).Order().ShouldBe([401, .. Enumerable.Repeat(429, 11)]);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Account_locks_after_100_failures_until_it_is_reset(string provider)
    {
        var site = await shared.OnAsync(provider);
        (await site.JoinAsync(Bob)).Dispose();
        await site.SqlAsync($"UPDATE local_accounts SET failures = 99 WHERE name = 'user:{Bob}'");
        using var browser = site.Host.Visitor();
        (await SignInAsync(browser, Bob, OtherPassword)).Status.ShouldBe(401);
        (await SignInAsync(browser, Bob, Password)).Status.ShouldBe(401);
        (await site.JoinAsync(Bob)).Dispose();
        (await SignInAsync(browser, Bob, Password)).Status.ShouldBe(303);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Password_change_needs_the_current_password_and_ends_other_sessions(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var laptop = await site.JoinAsync(Bob);
        using var phone = site.Host.Visitor();
        (await SignInAsync(phone, Bob, Password)).Status.ShouldBe(303);
        (await SubmitAsync(laptop, "/settings/password", ("current", OtherPassword), ("password", OtherPassword))).Status.ShouldBeGreaterThanOrEqualTo(400);
        (await SubmitAsync(laptop, "/settings/password", ("current", Password), ("password", OtherPassword))).Status.ShouldBe(303);
        ((await laptop.GetAsync("/api/me")).Status, (await phone.GetAsync("/api/me")).Status).ShouldBe((200, 401));
        (await SignInAsync(phone, Bob, OtherPassword)).Status.ShouldBe(303);
    }

    private sealed class CountingHasher : IPasswordHasher<object>
    {
        public int Calls { get; set; }

        public string HashPassword(object user, string password)
        {
            Calls++;
            return "hash";
        }

        public PasswordVerificationResult VerifyHashedPassword(object user, string hashedPassword, string providedPassword)
        {
            Calls++;
            return PasswordVerificationResult.Success;
        }
    }
}
