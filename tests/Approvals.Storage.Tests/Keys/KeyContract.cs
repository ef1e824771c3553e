using Approvals.Application.Callers;
using Approvals.Application.Idempotency;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Sessions;
using Approvals.Application.Signing;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Keys;

/// <summary>API keys, the keys that sign receipts, idempotency keys, and ended sessions.</summary>
public abstract class KeyContract : JournalContract
{
    private static readonly DateTimeOffset FarAway = new(2090, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private IApiKeyStore Keys => Services.GetRequiredService<IApiKeyStore>();

    private ISigningKeyStore SigningKeys => Services.GetRequiredService<ISigningKeyStore>();

    private static NewApiKey New(string digest, IdempotencyKey? guard = null, DateTimeOffset? expiresAt = null) => new()
    {
        Id = OrderedIds.Next(),
        Digest = digest,
        Name = "ci",
        Prefix = "ak_abcde",
        Roles = ["requester", "approver"],
        Groups = ["builders", "two words"],
        ExpiresAt = expiresAt,
        CreatedBy = Principal.User("root"),
        Guard = guard,
    };

    [Fact]
    public async Task ApiKey_is_found_by_its_digest_with_all_values()
    {
        var made = New("digest", expiresAt: FarAway);
        var added = await Keys.AddAsync(made, default);
        added.IsNew.ShouldBeTrue();
        var found = (await Keys.FindAsync("digest", default)).ShouldNotBeNull();
        found.Key.ShouldSatisfyAllConditions(
            key => key.Id.ShouldBe(made.Id), key => key.Name.ShouldBe("ci"), key => key.Prefix.ShouldBe("ak_abcde"), key => key.Roles.ShouldBe(made.Roles),
            key => key.Groups.ShouldBe(made.Groups), key => key.ExpiresAt.ShouldBe(FarAway), key => key.LastUsedAt.ShouldBeNull(),
            key => key.CreatedAt.ShouldBe(added.Key.CreatedAt), key => key.CreatedAt.ShouldBe(TimeProvider.System.GetUtcNow(), TimeSpan.FromMinutes(1)));
        (await Keys.FindAsync("other", default)).ShouldBeNull();
    }

    [Fact]
    public async Task ApiKey_that_is_revoked_is_found_as_such_but_not_listed_and_can_be_revoked_again()
    {
        var (first, second) = (New("first"), New("second"));
        (await Keys.WasAnyMadeAsync(default)).ShouldBeFalse();
        await Keys.AddAsync(first, default);
        await Keys.AddAsync(second, default);
        (await Keys.AllAsync(default)).Select(key => key.Id).ShouldBe([first.Id, second.Id]);
        (await Keys.RevokeAsync(first.Id, default)).ShouldBeTrue();
        (await Keys.RevokeAsync(first.Id, default)).ShouldBeTrue();
        (await Keys.RevokeAsync(Guid.NewGuid(), default)).ShouldBeFalse();
        (await Keys.FindAsync("first", default))!.Status.ShouldBe(ApiKeyStatus.Revoked);
        (await Keys.FindAsync("second", default))!.Status.ShouldBe(ApiKeyStatus.Valid);
        (await Keys.WasAnyMadeAsync(default)).ShouldBeTrue();
        (await Keys.AllAsync(default)).Select(key => key.Id).ShouldBe([second.Id]);
        (await Keys.LiveAsync([first.Id, second.Id, Guid.NewGuid()], default)).ShouldBe([second.Id]);
    }

    [Fact]
    public async Task ApiKey_expires_by_the_clock_of_the_database_and_stays_in_the_list()
    {
        var expired = New("dead", expiresAt: TimeProvider.System.GetUtcNow().AddSeconds(-1));
        await Keys.AddAsync(expired, default);
        (await Keys.FindAsync("dead", default))!.Status.ShouldBe(ApiKeyStatus.Ended);
        (await Keys.LiveAsync([expired.Id], default)).ShouldBeEmpty();
        (await Keys.AllAsync(default)).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task ApiKey_use_is_recorded_once_a_minute()
    {
        var key = New("used");
        await Keys.AddAsync(key, default);
        await Keys.MarkUsedAsync(key.Id, default);
        var once = (await Keys.FindAsync("used", default))!;
        await Keys.MarkUsedAsync(key.Id, default);
        (await Keys.FindAsync("used", default))!.Key.LastUsedAt.ShouldBe(once.Key.LastUsedAt.ShouldNotBeNull());
    }

    [Fact]
    public async Task ApiKey_is_created_once_by_concurrent_calls_with_the_same_idempotency_key()
    {
        var guard = new IdempotencyKey("k", "scope", "body");
        var added = await Task.WhenAll(Enumerable.Range(0, 10).Select(i => Keys.AddAsync(New("digest" + i, guard), default)));
        added.Count(one => one.IsNew).ShouldBe(1);
        added.Select(one => one.Key.Id).Distinct().ShouldHaveSingleItem();
        added.ShouldAllBe(one => one.BodyHash == "body");
        (await Keys.AllAsync(default)).ShouldHaveSingleItem();
    }

    [Theory]
    [InlineData(SigningKeyUse.Receipts)]
    [InlineData(SigningKeyUse.Tokens)]
    public async Task Signing_key_is_the_first_one_of_its_generation_and_use(SigningKeyUse use)
    {
        var other = new SigningKeyRow { Generation = 1, KeyId = "other", PublicKey = "{}", PrivateKey = "-", CreatedAt = FarAway };
        await SigningKeys.AddAsync(use == SigningKeyUse.Tokens ? SigningKeyUse.Receipts : SigningKeyUse.Tokens, other, default);
        await Task.WhenAll(Enumerable.Range(0, 5).Select(i => SigningKeys.AddAsync(use, other with { KeyId = "kid" + i, PublicKey = "public" + i, PrivateKey = "private" + i }, default)));
        await SigningKeys.AddAsync(use, new SigningKeyRow { Generation = 2, KeyId = "next", PublicKey = "{}", PrivateKey = "-", CreatedAt = FarAway.AddDays(90) }, default);
        var kept = await SigningKeys.AllAsync(use, default);
        kept.Select(key => key.Generation).ShouldBe([1, 2]);
        kept[0].PublicKey.ShouldBe(kept[0].KeyId.Replace("kid", "public", StringComparison.Ordinal));
        kept[1].ShouldBe(new SigningKeyRow { Generation = 2, KeyId = "next", PublicKey = "{}", PrivateKey = "-", CreatedAt = FarAway.AddDays(90) });
    }

    [Fact]
    public async Task Ended_sessions_are_reported_as_such_and_old_ones_are_deleted()
    {
        var store = Services.GetRequiredService<IEndedSessionStore>();
        var (old, ended) = (Guid.CreateVersion7(), Guid.CreateVersion7());
        await store.AddAsync(old, TimeSpan.FromDays(1), default);
        await store.AddAsync(old, TimeSpan.FromDays(1), default);
        (await IsEndedAsync(old), await IsEndedAsync(ended)).ShouldBe((true, false));

        await store.AddAsync(ended, TimeSpan.FromSeconds(-10), default);
        (await IsEndedAsync(old), await IsEndedAsync(ended)).ShouldBe((false, true));

        async Task<bool> IsEndedAsync(Guid session) => (await Services.GetRequiredService<ISessionStore>().LoadAsync(session, default)).Value.IsEnded;
    }

    [Fact]
    public async Task Signed_out_person_is_found_by_name_with_the_time_of_the_last_sign_out()
    {
        var store = Services.GetRequiredService<IEndedSessionStore>();
        var name = Principal.User("zo\u00eb");
        var first = await store.SignOutAsync(SignOuts.DigestOf(name), "key", default);
        (await store.SignOutAsync(SignOuts.DigestOf(name), "key", default)).ShouldBe(first);
        var second = await store.SignOutAsync(SignOuts.DigestOf(name), null, default);
        second.ShouldBeGreaterThanOrEqualTo(first);
        second.ShouldBe(TimeProvider.System.GetUtcNow(), TimeSpan.FromMinutes(1));
        (await Services.GetRequiredService<IPersonStore>().LoadAsync(new PersonQuery(name), default)).Value.NameSignedOutAt.ShouldBe(second);
    }

    [Theory]
    [InlineData("other")]
    [InlineData(null)]
    public async Task Sign_out_that_is_repeated_after_another_one_ends_nothing_more(string? between)
    {
        var store = Services.GetRequiredService<IEndedSessionStore>();
        await store.SignOutAsync("a1", "first", default);
        var last = await store.SignOutAsync("a1", between, default);
        await Eventually.Async(async () => await store.SignOutAsync("b2", null, default) > last);
        (await store.SignOutAsync("a1", "first", default)).ShouldBe(last);
    }

    [Fact]
    public async Task Idempotency_key_keeps_the_target_of_its_first_request_for_a_day()
    {
        var store = Services.GetRequiredService<IIdempotencyKeyStore>();
        var key = new IdempotencyKey("k", "scope", "hash");
        var targets = await Task.WhenAll(Enumerable.Range(0, 10).Select(i => store.FirstTargetAsync(key, "node" + i, default)));
        targets.Distinct(StringComparer.Ordinal).ShouldHaveSingleItem().ShouldNotBeNull();
        (await store.FirstTargetAsync(key with { BodyHash = "other" }, "node", default)).ShouldBeNull("the first request had another body");
        (await store.FirstTargetAsync(key with { Scope = "other" }, "node", default)).ShouldBe("node");

        await Keys.AddAsync(New("old", expiresAt: DateTimeOffset.UnixEpoch), default);
        await Database.QueryAsync("UPDATE idempotency_keys SET used_at = (SELECT expires_at FROM api_keys)");
        (await store.FirstTargetAsync(key, "later", default)).ShouldBe("later");
    }

    [Fact]
    public async Task Key_leads_to_one_approval_until_the_decision_was_collected_by_one_of_many()
    {
        var store = Services.GetRequiredService<ICollectedDecisions>();
        var found = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => store.FindOpenAsync("pay-invoice-17", Guid.CreateVersion7(), default)));
        var id = found.Distinct().ShouldHaveSingleItem();
        (await store.FindOpenAsync("pay-invoice-18", Guid.CreateVersion7(), default)).ShouldNotBe(id);
        var collected = await Task.WhenAll(Enumerable.Range(0, 10).Select(async i => (By: $"{i}", IsFirst: await store.CollectAsync(id, $"{i}", default))));
        var first = collected.Where(one => one.IsFirst).ShouldHaveSingleItem().By;
        (await store.CollectAsync(id, first, default)).ShouldBeTrue("the answer may have been lost");
        (await store.CollectAsync(id, "next", default)).ShouldBeFalse();
        var next = Guid.CreateVersion7();
        (await store.FindOpenAsync("pay-invoice-17", next, default)).ShouldBe(next);
        (await store.FindOpenAsync("pay-invoice-17", Guid.CreateVersion7(), default)).ShouldBe(next);
        (await store.CollectAsync(Guid.CreateVersion7(), "any", default)).ShouldBeTrue("a decision without a key is collected too");
    }

    [Fact]
    public async Task Session_is_found_until_it_ends_or_expires()
    {
        var store = Services.GetRequiredService<ISessionStore>();
        var ended = Services.GetRequiredService<IEndedSessionStore>();
        var (one, two, expired) = (Guid.CreateVersion7(), Guid.CreateVersion7(), Guid.CreateVersion7());
        await store.PutAsync(one, "ann", "first", FarAway, default);
        await store.PutAsync(two, "ann", "ticket", FarAway, default);
        await store.PutAsync(expired, "ann", "ticket", TimeProvider.System.GetUtcNow().AddSeconds(-1), default);
        var began = (await store.FindAsync(one, default)).ShouldNotBeNull();
        await store.PutAsync(one, "ann", "second", FarAway, default);
        await store.RenewAsync(one, "renewed", FarAway, default);
        await store.MarkUsedAsync(one, default);
        var found = (await store.FindAsync(one, default)).ShouldNotBeNull();
        (found.Ticket, found.StartedAt).ShouldBe(("renewed", began.StartedAt));
        found.Idle.ShouldBeLessThan(TimeSpan.FromMinutes(1));
        (await store.FindAsync(expired, default)).ShouldBeNull();
        (await store.OfPersonAsync("ann", default)).Select(session => session.Id).ShouldBe([one, two], ignoreOrder: true);
        (await store.OfPersonAsync("bob", default)).ShouldBeEmpty();

        await ended.AddAsync(one, TimeSpan.FromDays(1), default);
        await store.PutAsync(one, "ann", "late answer of the provider", FarAway, default);
        (await store.FindAsync(one, default)).ShouldBeNull("it has ended");

        await ended.SignOutAsync("ann", "once", default);
        await store.RenewAsync(two, "late answer of the provider", FarAway, default);
        (await store.FindAsync(two, default)).ShouldBeNull();
        await store.PutAsync(two, "ann", "ticket", FarAway, default);
        await ended.SignOutAsync("ann", "once", default);
        (await store.FindAsync(two, default)).ShouldNotBeNull("a repeat ends nothing more");
    }

    [Fact]
    public async Task Session_is_reserved_for_one_node_and_the_next_one_gets_its_answer()
    {
        var store = Services.GetRequiredService<ISessionRenewalStore>();
        var (session, first, second) = (Guid.CreateVersion7(), Guid.NewGuid(), Guid.NewGuid());
        (await ReserveAsync(first)).ShouldBe(new SessionRenewal(null));
        (await ReserveAsync(second)).ShouldBeNull();
        (await ReserveAsync(first)).ShouldNotBeNull("the first answer may have been lost");
        await store.ReleaseAsync(session, second, "of another holder", default);
        (await ReserveAsync(second)).ShouldBeNull();
        await store.ReleaseAsync(session, first, "answer", default);

        (await ReserveAsync(second, seconds: -1)).ShouldBe(new SessionRenewal("answer"));
        (await ReserveAsync(first)).ShouldNotBeNull("the second one has had its time");
        await store.ReleaseAsync(session, second, "too late", default);
        await store.ReleaseAsync(session, first, null, default);
        (await ReserveAsync(second)).ShouldBe(new SessionRenewal("answer"));

        await Services.GetRequiredService<IEndedSessionStore>().AddAsync(session, TimeSpan.FromDays(1), default);
        (await ReserveAsync(first)).ShouldBe(new SessionRenewal(null), "no refresh token is kept of a session that has ended");

        Task<SessionRenewal?> ReserveAsync(Guid holder, int seconds = 60) => store.TryReserveAsync(session, holder, TimeSpan.FromSeconds(seconds), TimeSpan.FromDays(1), default);
    }

    [Fact]
    public async Task ApiKeys_of_their_creator_are_listed_while_they_are_valid()
    {
        var (valid, revoked) = (New("valid"), New("revoked"));
        await Keys.AddAsync(valid, default);
        await Keys.AddAsync(revoked, default);
        await Keys.AddAsync(New("expired", expiresAt: TimeProvider.System.GetUtcNow().AddSeconds(-1)), default);
        await Keys.AddAsync(New("other") with { CreatedBy = Principal.User("ann") }, default);
        await Keys.RevokeAsync(revoked.Id, default);
        (await Keys.CreatedByAsync(Principal.User("root"), default)).ShouldHaveSingleItem().Id.ShouldBe(valid.Id);
    }

    [Fact]
    public async Task Keys_of_an_agent_are_found_by_its_name_with_what_is_known_of_it()
    {
        var profile = new AgentProfile("user:ann") { Run = "nightly", Host = "build-7", QuestionsPerHour = 20, CallsPerHour = 300 };
        var (old, current) = (New("old") with { Agent = new AgentProfile("user:bob") }, New("current") with { Agent = profile });
        await Keys.AddAsync(old, default);
        await Keys.AddAsync(current, default);
        await Keys.AddAsync(New("program") with { Name = "cron" }, default);
        await Keys.RevokeAsync(old.Id, default);
        (await Keys.FindAsync("current", default))!.Key.Agent.ShouldBe(profile);
        (await Keys.OfServiceAsync("ci", default)).Select(key => (key.Key.Id, key.Status)).ShouldBe([(current.Id, ApiKeyStatus.Valid), (old.Id, ApiKeyStatus.Revoked)]);
        (await Keys.OfServiceAsync("other", default)).ShouldBeEmpty();
        (await Keys.LoadAgentsAsync(default)).Value.ShouldHaveSingleItem().Agent.ShouldBe(profile);
    }
}
