using System.Security.Claims;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Auth;

public sealed class IdleSessionTests
{
    /// <summary>The store of this test always says that the session has just been used.</summary>
    [Fact]
    public async Task Session_that_is_used_on_another_node_does_not_end_by_what_this_one_remembers()
    {
        var (time, timeout) = (new ManualTime(), TimeSpan.FromSeconds(3));
        await using var node = new AuthenticationPipeline(time, new AuthOptions { IdleTimeout = timeout });
        var tickets = node.Services.GetRequiredService<SessionTickets>();
        var properties = new AuthenticationProperties { ExpiresUtc = time.GetUtcNow().AddHours(1) };
        Session.SetNewId(properties, time.GetUtcNow());
        var key = await tickets.StoreAsync(new(new ClaimsPrincipal(new ClaimsIdentity([new Claim("sub", "user:ann")], Session.Scheme)), properties, Session.Scheme));
        (await tickets.RetrieveAsync(key, new DefaultHttpContext(), default)).ShouldNotBeNull();

        time.Advance(timeout);

        (await tickets.RetrieveAsync(key, new DefaultHttpContext(), default)).ShouldNotBeNull();
    }
}
