using Approvals.Application.Accounts;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Evidence;
using Approvals.Host.Tests.Restores;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication.Passwords;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>How passkeys affect the rest of an account: its password, links, records and backups.</summary>
[Trait("Tier", "CI")]
[Collection(WithMailboxSite.Name)]
public sealed class PasskeyAccountTests(SharedMailboxSite shared)
{
    private readonly Mailbox mailbox = new();

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    private string Carl { get; } = Unique.Email("carl");

    private string Key1 { get; } = Unique.Name("key1");

    private string Key2 { get; } = Unique.Name("key2");

    [MatrixTheory]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task First_passkey_ends_the_password_its_sessions_and_emailed_links(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var laptop = await site.JoinAsync(Bob);
        var bob = new StoredPasskeys(site, Bob);
        var before = await bob.ReadAsync();
        var forgot = await site.Invitations.IssueRecoveryLinkAsync(before.Name, default);
        var emailed = await site.Invitations.IssueAsync(new(before.Name, null, null), Some.Operator, isEmailed: true, default);

        await bob.AddAsync(Key1);

        (await laptop.GetAsync("/api/me")).Status.ShouldBe(401);
        (await laptop.GetAsync(forgot!.Path)).Status.ShouldBe(404);
        (await laptop.GetAsync(emailed!.Path)).Status.ShouldBe(404);
        (await site.Invitations.IssueRecoveryLinkAsync(before.Name, default)).ShouldBeNull();
        (await bob.TryPasswordAsync(Password)).ShouldBe(401);
        (await site.SqlAsync($"SELECT count(*) FROM local_accounts WHERE failures > 0 AND name = 'user:{Bob}'")).ShouldBe(0L);
        (await bob.Service.AddAsync(before.Name, before.PasswordId, StoredPasskeys.Of(Key2), default)).Error.ShouldNotBeNull();
        (await bob.Store.AddAsync(before, StoredPasskeys.Of(Key2), Guid.NewGuid(), default)).ShouldBeFalse();
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Reset_link_removes_the_passkeys_only_when_it_is_used(string provider)
    {
        var site = await shared.OnAsync(provider);
        var bob = await JoinAsync(site, Bob, Key1, Key2);

        var link = await site.Invitations.IssueAsServerAsync(new(Principal.User(Bob), null, null), default);
        link!.Invitation.RemovesPasskeys.ShouldBeTrue();
        (await bob.IdsAsync()).ShouldBe([Key1, Key2]);

        using var browser = site.Host.Visitor();
        (await SubmitAsync(browser, link.Path, ("password", OtherPassword))).Status.ShouldBe(303);
        (await bob.IdsAsync()).ShouldBeEmpty();
        (await bob.TryPasswordAsync(OtherPassword)).ShouldBe(303);
        (await site.SqlAsync($"SELECT count(*) FROM admin_log WHERE type = 'passkey.removed' AND subject = 'user:{Bob}'")).ShouldBe(1L);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Last_passkey_is_removed_only_by_its_owner_with_a_new_password(string provider)
    {
        var site = await shared.OnAsync(provider);
        var ann = await JoinAsync(site, Ann);
        var bob = await JoinAsync(site, Bob, Key1, Key2);
        var password = site.Host.Services.GetRequiredService<PasswordHashes>().Hash(OtherPassword);
        var withBoth = await bob.ReadAsync();

        (await bob.RemoveAsync(Key1, password)).ShouldBe(new PasskeyResult(Error: null));
        (await bob.TryPasswordAsync(OtherPassword)).ShouldBe(401);
        (await bob.Store.RemoveAsync(withBoth, Key2, null, default)).ShouldBeFalse("a concurrent removal would leave no credential");
        (await bob.RemoveAsync(Key2)).Error.ShouldNotBeNull();
        (await ann.RemoveAsync(Key2, password)).Error.ShouldNotBeNull();
        (await ann.RenameAsync(Key2)).Error.ShouldNotBeNull();
        (await ann.Store.AddAsync(await ann.ReadAsync(), StoredPasskeys.Of(Key2), Guid.NewGuid(), default)).ShouldBeFalse();

        (await bob.RemoveAsync(Key2, password)).NewPasswordId.ShouldBe(password.Id);
        (await bob.TryPasswordAsync(Password)).ShouldBe(401);
        (await bob.TryPasswordAsync(OtherPassword)).ShouldBe(303);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Challenge_works_once_and_a_counter_must_advance(string provider)
    {
        var site = await shared.OnAsync(provider);
        var challenges = site.Host.Services.GetRequiredService<IPasskeyChallenges>();
        var id = await challenges.AddAsync("state", default);
        var late = await challenges.AddAsync("late", default);
        var taken = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => challenges.TakeAsync(id, default)));
        taken.OfType<string>().ShouldBe(["state"]);
        await site.AgeAsync("passkey_challenges", "expires_at", IPasskeyChallenges.Lifetime);
        (await challenges.TakeAsync(late, default)).ShouldBeNull();

        var bob = await JoinAsync(site, Bob, Key1);
        (uint, bool)[] uses = [(0, true), (0, true), (5, true), (5, false), (0, false), (uint.MaxValue, true)];
        foreach (var (count, isAccepted) in uses)
            (await bob.Store.UseAsync(Key1, count, default)).ShouldBe(isAccepted);
        (await bob.Store.FindByPasskeyAsync(Key1, default))!.Passkeys[0].SignCount.ShouldBe(uint.MaxValue);
    }

    [Fact]
    public async Task Changes_of_the_password_and_passkeys_are_logged_emailed_and_exported()
    {
        await using var site = await StartAsync("sqlite", mailbox);
        using var browser = await site.JoinAsync(Bob);
        var bob = new StoredPasskeys(site, Bob);
        var evidence = new EvidenceSite { Site = site };

        (await SubmitAsync(browser, "/settings/password", ("current", Password), ("password", OtherPassword))).Status.ShouldBe(303);
        await bob.AddAsync(Key1, Key2);
        await bob.RenameAsync(Key1);
        await bob.RemoveAsync(Key2);

        foreach (var news in (string[])["password was changed", "added", "added", "renamed", "removed"])
            (await mailbox.NextAsync()).Subject.ShouldContain(news);
        var entries = await evidence.EntriesAsync($"limit=5&actor=user:{Bob}");
        entries.Select(entry => entry.GetProperty("type").GetString())
            .ShouldBe(["passkey.removed", "passkey.renamed", "passkey.added", "passkey.added", "password.changed"]);
        var export = await site.CallAsync(Operator, HttpMethod.Get, $"/api/people/{Bob}/export");
        export.Json.GetProperty("passkeys").EnumerateArray().Single().GetProperty("name").GetString().ShouldBe("Red key");
        (await AccessAsync("")).ShouldBe(("1", "period-end"));
        (await AccessAsync("to=" + UtcJsonConverter.Text(entries[^1].GetProperty("at").GetDateTimeOffset()))).ShouldBe(("1", "later"));

        async Task<(string, string)> AccessAsync(string query)
        {
            var row = (await evidence.RowsAsync("access.csv", query)).Single(user => user["principal"] == "user:" + Bob);
            return (row["passkeys"], row["passkeysBasis"]);
        }
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Deactivation_erasure_and_merging_remove_the_passkeys(string provider)
    {
        await using var site = await StartAsync(provider, ("Auth:Scim:Token", ScimClient.Token), ("Auth:Local:Enabled", "true"));
        await JoinAsync(site, Ann, Key1);
        await JoinAsync(site, Bob, Key2);
        await JoinAsync(site, Carl, "key3");

        await site.Host.Services.GetRequiredService<LocalAccountService>().DeactivateAsync(Principal.User(Ann), Some.Operator, default);
        (await site.SqlAsync("SELECT count(*) FROM passkeys")).ShouldBe(2L);
        await site.CallAsync(Operator, HttpMethod.Post, $"/api/people/{Bob}/erase", new { reason = "Asked" });
        (await site.SqlAsync("SELECT count(*) FROM passkeys")).ShouldBe(1L);
        string[] schemas = ["urn:ietf:params:scim:schemas:core:2.0:User"];
        await site.CallAsync(ScimClient.Token, HttpMethod.Post, "/scim/v2/Users", new { schemas, userName = Carl });
        (await site.SqlAsync("SELECT count(*) FROM passkeys")).ShouldBe(0L);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Restore_keeps_the_current_passkeys_and_revives_no_password(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        await JoinAsync(server.Site, Ann);
        await JoinAsync(server.Site, Bob, "lost", "kept");
        await JoinAsync(server.Site, Carl, "gone");
        await server.BackUpAsync();
        await Of(Ann).AddAsync(Key1);
        await Of(Bob).AddAsync(Key2);
        await Of(Bob).RemoveAsync("lost");
        await Of(Bob).Store.UseAsync("kept", 9, default);
        (await server.Site.JoinAsync(Carl, password: OtherPassword)).Dispose();

        var output = await server.RestoreAsync();

        output.ShouldNotMatch(@"passkey\.(added|removed)");
        (await Of(Ann).TryPasswordAsync(Password)).ShouldBe(401);
        (await Of(Ann).IdsAsync()).ShouldBe([Key1]);
        (await Of(Bob).IdsAsync()).ShouldBe(["kept", Key2]);
        (await Of(Bob).Store.UseAsync("kept", 9, default)).ShouldBeFalse();
        (await Of(Carl).IdsAsync()).ShouldBeEmpty();
        (await Of(Carl).TryPasswordAsync(OtherPassword)).ShouldBe(303);
        (await server.Site.SqlAsync("SELECT count(*) FROM admin_log WHERE type = 'passkey.removed'")).ShouldBe(2L);

        StoredPasskeys Of(string name) => new(server.Site, name);
    }

    [Fact]
    public async Task Doctor_fails_if_the_passkeys_do_not_work_at_the_public_URL()
    {
        await using var site = await StartAsync("sqlite");
        await JoinAsync(site, Bob, Key1);

        (await DoctorAsync("https://approvals.example.com", "all passkeys belong to")).ShouldBe(0);
        (await DoctorAsync("https://other.example.com", "do not work at other.example.com")).ShouldBe(1);
        (await DoctorAsync("http://approvals.example.com", "plain HTTP")).ShouldBe(1);

        async Task<int> DoctorAsync(string url, string expected)
        {
            await using var output = new StringWriter();
            var settings = Settings.Read(
                TestLimits.Setting, ("PublicUrl", url), ("Database:ConnectionString", site.Database.ConnectionString));
            var code = await OperatorCommands.RunAsync(["doctor"], () => settings, output, output);
            output.ToString().ShouldContain(expected);
            return code;
        }
    }

    [Theory]
    [InlineData("https://192.0.2.1", "IP address")]
    [InlineData("http://[::1]:8080", "IP address")]
    [InlineData("http://approvals.example.com", "plain HTTP")]
    public void Requiring_passkeys_prevents_startup_where_browsers_refuse_them(string url, string reason) =>
        Settings.Faults(("Auth:Local:RequirePasskey", "true"), ("PublicUrl", url)).ShouldHaveSingleItem().ShouldContain(reason);

    [Theory]
    [InlineData("https://approvals.example.com/gate")]
    [InlineData("http://localhost:8080")]
    public void Passkeys_can_be_required_over_HTTPS_and_on_localhost(string url) =>
        Settings.Read(("Auth:Local:RequirePasskey", "true"), ("PublicUrl", url)).Auth.RequirePasskey.ShouldBeTrue();

    private static async Task<StoredPasskeys> JoinAsync(LocalSite site, string name, params string[] ids)
    {
        (await site.JoinAsync(name)).Dispose();
        var passkeys = new StoredPasskeys(site, name);
        await passkeys.AddAsync(ids);
        return passkeys;
    }
}
