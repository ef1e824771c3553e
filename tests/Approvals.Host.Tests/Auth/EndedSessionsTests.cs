using System.Collections.Frozen;
using Approvals.Application.Journal;
using Approvals.Domain.Principals;
using Approvals.Host.Auth;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Auth;

/// <summary>Two nodes on one database, and the sessions and people that are signed out on the first.</summary>
public sealed class EndedSessionsTests : IAsyncLifetime
{
    private readonly ManualTime time = new();
    private readonly FakeEndedSessionStore store;
    private readonly DrainState drain = new();
    private readonly CredentialsAsPresented rights = new();
    private readonly EndedSessions first;
    private readonly EndedSessions second;

    public EndedSessionsTests()
    {
        store = new(time);
        var readiness = new Readiness(new FakeReader(), drain);
        readiness.MarkSchemaPrepared();
        (first, second) = (Node(), Node());

        EndedSessions Node() => new(store, readiness, time, NullLogger<EndedSessions>.Instance);
    }

    public Task InitializeAsync() => Task.WhenAll(first.StartAsync(default), second.StartAsync(default));

    public Task DisposeAsync()
    {
        rights.Dispose();
        drain.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task Streams_of_an_ended_session_end_on_both_nodes_and_those_of_another_session_continue()
    {
        var (ended, other) = (Guid.CreateVersion7(time.GetUtcNow()), Guid.CreateVersion7(time.GetUtcNow()));
        using var here = Open(first, ended);
        using var there = Open(second, ended);
        using var continuing = Open(second, other);
        await first.EndAsync(ended);
        first.Contains(In(ended)).ShouldBeTrue();
        await Eventually.Async(() => here.HasExpired);
        await AfterPollAsync(() => there.HasExpired);
        second.Contains(In(ended)).ShouldBeTrue();
        (continuing.Over.IsCancellationRequested, second.Contains(In(other))).ShouldBe((false, false));
        using var late = Open(second, ended);
        await Eventually.Async(() => late.HasExpired, because: "the session had ended before the stream began");
    }

    [Fact]
    public async Task Session_that_ends_while_the_database_is_down_is_refused_at_once_and_stored_later()
    {
        var session = Guid.CreateVersion7(time.GetUtcNow());
        store.IsDown = true;
        await first.EndAsync(session);
        first.Contains(In(session)).ShouldBeTrue();
        store.Sessions.ShouldBeEmpty();
        store.IsDown = false;
        await AfterPollAsync(() => second.Contains(In(session)));
    }

    [Fact]
    public async Task Node_that_starts_knows_the_sessions_that_have_ended()
    {
        var session = Guid.CreateVersion7(time.GetUtcNow());
        store.Sessions[session] = true;
        await second.StartAsync(default);
        second.Contains(In(session)).ShouldBeTrue();
    }

    [Fact]
    public async Task Node_that_starts_before_the_schema_is_prepared_knows_them_as_soon_as_it_is()
    {
        var readiness = new Readiness(new FakeReader(), drain);
        var early = new EndedSessions(store, readiness, time, NullLogger<EndedSessions>.Instance);
        await early.StartAsync(default);
        var poll = early.ReconcileAsync(default);
        early.IsKnown.ShouldBeFalse();
        readiness.MarkSchemaPrepared();
        await poll;
        early.IsKnown.ShouldBeTrue();
    }

    [Fact]
    public async Task Person_who_is_signed_out_loses_on_both_nodes_what_was_issued_before()
    {
        var session = In(Guid.CreateVersion7(time.GetUtcNow()));
        // The provider was asked again about a session on another node after the sign-out. That makes its cookie newer, and not the session.
        var renewed = session with { AsOf = time.GetUtcNow() + TimeSpan.FromSeconds(1) };
        var token = Of("ann", time.GetUtcNow());
        using var here = Open(first, token);
        using var there = Open(second, session);
        using var other = Open(second, Of("bob", time.GetUtcNow()));
        var until = await first.SignOutAsync(Principal.User("ann"));
        new[] { session, renewed, token, Of("ann", null) }.ShouldAllBe(identity => first.Contains(identity));
        await Eventually.Async(() => here.HasExpired);
        await AfterPollAsync(() => there.HasExpired);
        new[] { session, renewed, token, Of("ann", null) }.ShouldAllBe(identity => second.Contains(identity));
        other.Over.IsCancellationRequested.ShouldBeFalse();

        var later = until + TimeSpan.FromMilliseconds(1);
        foreach (var node in new[] { first, second })
            new[] { In(Guid.CreateVersion7(later)), Of("ann", later), Of("bob", null) }.ShouldAllBe(identity => !node.Contains(identity));
    }

    [Fact]
    public async Task Nobody_is_signed_out_while_the_database_is_down()
    {
        store.IsDown = true;
        await Should.ThrowAsync<JournalUnavailableException>(() => first.SignOutAsync(Principal.User("ann")));
        first.Contains(Of("ann", time.GetUtcNow())).ShouldBeFalse("the caller was told that it is not known");
    }

    private static Identity In(Guid session) => new(Principal.User("ann"), FrozenSet<Principal>.Empty, Roles.Approver) { IsSession = true, SessionId = session };

    private static Identity Of(string name, DateTimeOffset? issued) => new(Principal.User(name), FrozenSet<Principal>.Empty, Roles.Approver) { AsOf = issued };

    private CredentialLifetime Open(EndedSessions node, Guid session) => Open(node, In(session));

    private CredentialLifetime Open(EndedSessions node, Identity identity)
    {
        var context = new DefaultHttpContext();
        context.SetIdentity(identity);
        context.SetCaller(identity.ToCaller(Channel.Web, null));
        return new CredentialLifetimes(rights, time, sessions: node).Begin(context);
    }

    private async Task AfterPollAsync(Func<bool> condition)
    {
        await first.ReconcileAsync(default);
        await second.ReconcileAsync(default);
        await Eventually.Async(condition);
    }
}
