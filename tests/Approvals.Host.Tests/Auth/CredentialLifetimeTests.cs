using System.Collections.Frozen;
using Approvals.Application.Access;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Sessions;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Auth;

/// <summary>How long an event stream may stay open with the credential of its caller.</summary>
public sealed class CredentialLifetimeTests : IDisposable
{
    private readonly ManualTime time = new();
    private readonly MemoryAccess database;
    private readonly ServiceProvider node;

    public CredentialLifetimeTests()
    {
        database = new(time);
        node = database.NewNode();
    }

    public void Dispose() => node.Dispose();

    [Theory]
    [InlineData(false, null, null)]
    [InlineData(false, 60, 60)]
    [InlineData(false, 0, 0)]
    [InlineData(false, -60, 0)]
    [InlineData(false, 86_400, 86_400)]
    [InlineData(false, 31_536_000, 3_456_000)]
    [InlineData(true, 28_800, 300)]
    [InlineData(true, 300, 300)]
    [InlineData(true, 120, 120)]
    [InlineData(true, null, 300)]
    public void Stream_ends_when_the_credential_expires_and_with_a_session_after_five_minutes(bool isSession, int? left, int? over)
    {
        using var lifetime = Begin(isSession, left);
        if (over is not { } seconds)
        {
            time.Timers.ShouldBe(0);
            return;
        }

        if (seconds > 0)
        {
            time.Advance(TimeSpan.FromSeconds(seconds) - TimeSpan.FromMilliseconds(1));
            lifetime.Over.IsCancellationRequested.ShouldBeFalse();
            time.Advance(TimeSpan.FromMilliseconds(1));
        }

        lifetime.Over.IsCancellationRequested.ShouldBeTrue();
        lifetime.HasExpired.ShouldBe(seconds == left || seconds != Session.LongestWithoutCookie.TotalSeconds);
        lifetime.HasLost.ShouldBeFalse();
    }

    [Fact]
    public async Task Stream_ends_when_the_caller_loses_a_group_and_continues_otherwise()
    {
        using var lifetime = Begin(isSession: false, left: 600);
        await BecomeAsync("security", "legal");
        await lifetime.CheckAsync();
        lifetime.Over.IsCancellationRequested.ShouldBeFalse();
        lifetime.Caller.Groups.Count.ShouldBe(2);

        await BecomeAsync("legal");
        await Testing.Eventually.Async(() => lifetime.Over.IsCancellationRequested);
        (lifetime.HasLost, lifetime.HasExpired).ShouldBe((true, false));
        lifetime.Caller.Groups.ShouldBe([Principal.Group("legal")]);
    }

    [Theory]
    [InlineData(true, "security", "legal", "payments")]
    [InlineData(false, "legal", "payments")]
    public async Task Stream_ends_when_the_caller_gets_a_group_so_that_the_client_reads_anew(bool keepsAll, params string[] groups)
    {
        using var lifetime = Begin(isSession: false, left: 600);
        await BecomeAsync(groups);
        await Testing.Eventually.Async(() => lifetime.Over.IsCancellationRequested);
        (lifetime.HasLost, lifetime.HasOtherGroups).ShouldBe((!keepsAll, true));
    }

    [Fact]
    public async Task Stream_ends_at_once_if_the_caller_lost_a_group_before_it_began()
    {
        await BecomeAsync("legal");
        using var lifetime = Begin(isSession: false, left: null);
        await Testing.Eventually.Async(() => lifetime.Over.IsCancellationRequested);
    }

    [Fact]
    public async Task Dispose_releases_the_timer_and_the_subscription()
    {
        Begin(isSession: true, left: 600).Dispose();
        time.Timers.ShouldBe(0);
        var reads = database.People.Reads;
        await BecomeAsync("legal");
        using var open = Begin(isSession: false, left: null);
        await Testing.Eventually.Async(() => open.HasLost);
        database.People.Reads.ShouldBe(reads + 1);
    }

    private CredentialLifetime Begin(bool isSession, int? left)
    {
        DateTimeOffset? expires = left is { } seconds ? time.GetUtcNow() + TimeSpan.FromSeconds(seconds) : null;
        var identity = new Identity(Principal.User("ann"), new[] { Principal.Group("security"), Principal.Group("legal") }.ToFrozenSet(), Roles.Approver)
        {
            IsSession = isSession,
            Expires = expires,
        };
        var context = new DefaultHttpContext();
        context.SetIdentity(identity);
        context.SetCaller(new Caller(identity.Self, identity.Groups, identity.Roles));
        context.SetCallerEnd(expires);
        return node.GetRequiredService<CredentialLifetimes>().Begin(context);
    }

    private Task BecomeAsync(params string[] groups)
    {
        database.People.DirectoryGroups[Principal.User("ann")] = groups.Select(Principal.Group).ToFrozenSet();
        database.Versions.Change(AccessScope.People);
        return node.GetRequiredService<AccessCache>().RefreshAsync();
    }
}
