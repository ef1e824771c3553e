using Approvals.Application.ConfirmLinks;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Deliveries;

public abstract class ConfirmTokenContract : JournalContract
{
    private static readonly ConfirmToken Token = new(Guid.Parse("019c0e6a-5b00-7000-8000-000000000001"), Principal.User("ann@example.com"), 3);

    private IConfirmTokens Tokens => Services.GetRequiredService<IConfirmTokens>();

    [Fact]
    public async Task Token_is_found_until_it_expires()
    {
        await Tokens.AddAsync("live", Token, TimeSpan.FromDays(1), default);
        await Tokens.AddAsync("dead", Token, TimeSpan.FromSeconds(-1), default);
        (await Tokens.FindAsync("live", default)).ShouldBe(Token);
        (await Tokens.FindAsync("dead", default)).ShouldBeNull();
        (await Tokens.RedeemAsync("dead", default)).ShouldBeFalse();
        (await Tokens.FindAsync("other", default)).ShouldBeNull();
    }

    [Fact]
    public async Task Token_is_accepted_once_when_it_is_used_concurrently()
    {
        await Tokens.AddAsync("once", Token, TimeSpan.FromDays(1), default);
        var uses = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Tokens.RedeemAsync("once", default)));
        uses.Count(used => used).ShouldBe(1);
        (await Tokens.FindAsync("once", default)).ShouldBe(Token with { Used = true });
    }

    [Fact]
    public async Task Expired_tokens_are_deleted_when_a_new_one_is_stored()
    {
        for (var i = 0; i < 5; i++)
            await Tokens.AddAsync("dead" + i, Token, TimeSpan.FromSeconds(-1), default);
        await Tokens.AddAsync("live", Token, TimeSpan.FromDays(1), default);
        (await Database.QueryAsync("SELECT digest FROM confirm_tokens")).Select(row => row[0]).ShouldBe(["live"]);
    }
}
