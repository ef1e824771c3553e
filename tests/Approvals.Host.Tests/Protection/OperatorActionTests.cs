using Approvals.Application.AdminLog;
using Approvals.Application.Cluster;
using Approvals.Application.Protection;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Protection;

/// <summary>Finds every write that needs the operator role, and checks that it is classified and logged.</summary>
public sealed class OperatorActionTests
{
    private const string ConfiguredKey = "ak_0123456789abcdef0123456789abcdef01234567";

    /// <summary>The authorization tests fail unless their table has the server's real response to each caller on every route.</summary>
    [Fact]
    public void Every_write_that_needs_the_operator_role_is_classified()
    {
        var rows = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "../../../Golden/authorization.txt"))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(cells => cells is ["POST" or "PUT" or "PATCH" or "DELETE", ..])
            .Select(cells => cells[..^3]);

        // Without the three personal tokens, the last status is the operator's. The first two callers are not signed in.
        var found = rows.GroupBy(cells => $"{cells[0]} {cells[1]}", StringComparer.Ordinal)
            .Where(route => route.All(cells => cells[4..^1].All(IsRefusal)))
            .Where(route => route.Any(cells => cells[^1] != "403" && cells[4..^1].Any(status => status != "404")))
            .Select(route => route.Key);

        found.ShouldBe(
            OperatorActions.All.Select(action => action.Route).Concat(OperatorActions.WithoutRuleChange.Keys),
            ignoreOrder: true,
            $"Classify each write that only operators can make in {nameof(OperatorActions)}.");

        static bool IsRefusal(string status) => status is "403" or "404" or "422";
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Every_change_is_logged_and_only_protected_ones_pass_the_check_before_they_change_anything()
    {
        var check = new TrialCalls();
        await using var site = new LocalSite(BrowserTestHost.StartIn(
            "Production",
            services => services.AddSingleton<IProtectedCalls>(check).Decorate<INodeTable>(table => new AnyNodeDrains(table)),
            [("Auth:ApiKeys:0:Name", "configured"), ("Auth:ApiKeys:0:Key", ConfiguredKey), ("Auth:Roles:auditor:0", "group:audit")]));
        using var browser = await site.JoinAsync("root@example.com", ["operator"]);
        (await site.JoinAsync("bob@example.com")).Dispose();
        var settings = (string)(await site.SqlAsync("SELECT group_concat(payload) FROM admin_log WHERE type = 'settings.changed'"))!;
        settings.ShouldContain("service:configured");
        settings.ShouldContain("group:audit");
        settings.ShouldNotContain(ConfiguredKey);
        var actions = new OperatorActions(site, browser);

        foreach (var action in OperatorActions.All)
        {
            var position = await site.SqlAsync("SELECT max(position) FROM admin_log");
            check.Types.Clear();

            var response = await action.Run(actions);

            response.Status.ShouldBeLessThan(400, $"{action.Route}: {response.Text}");
            var logged = await site.SqlAsync(
                $"SELECT group_concat(type, ' ' ORDER BY position) FROM admin_log WHERE position > {position}");
            var types = (logged as string ?? "").Split(' ');
            types.Distinct().ShouldBe(action.Types, Case.Sensitive, action.Route);
            check.Types.ShouldBe(action.Proposed ?? (action.IsProtected ? types : []), Case.Sensitive, action.Route);
        }
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Old_session_must_sign_in_again_for_every_protected_action_and_for_no_other()
    {
        await using var site = new LocalSite(BrowserTestHost.StartIn(
            "Production", services => services.Decorate<INodeTable>(table => new AnyNodeDrains(table)), [("Auth:RecentSignIn", "2m")]));
        using var browser = await site.JoinAsync("root@example.com", ["operator"]);
        (await site.JoinAsync("bob@example.com")).Dispose();
        var actions = new OperatorActions(site, browser, usesCookie: true);

        foreach (var (index, action) in OperatorActions.All.Index())
        {
            site.Host.AdvanceClock(TimeSpan.FromMinutes(3 * (index + 1)));
            var position = await site.SqlAsync("SELECT max(position) FROM admin_log");

            var response = await action.Run(actions);

            if (action.IsProtected)
            {
                var isApi = action.Route.Contains("/api/", StringComparison.Ordinal);
                response.Status.ShouldBe(403, action.Route);
                response.Text.ShouldContain(isApi ? "sign-in-required" : "data-sign-in-again", Case.Sensitive, action.Route);
                (await site.SqlAsync("SELECT max(position) FROM admin_log")).ShouldBe(position, action.Route);
                (await LocalSite.SignInAsync(browser, "root@example.com", LocalSite.Password)).Status.ShouldBe(303);
                response = await action.Run(actions);
            }

            response.Status.ShouldBeLessThan(400, $"{action.Route}: {response.Text}");
        }
    }

    /// <summary>Runs each write as a trial first, as two-person administration does, and records the changes that it was shown.</summary>
    private sealed class TrialCalls : IProtectedCalls
    {
        public List<string> Types { get; } = [];

        public bool IsEnabled => false;

        public async Task<T> RunAsync<T>(Caller caller, ProtectedCall call, Func<AdminCall, Task<T>> write, CancellationToken token)
        {
            try
            {
                return await write(AdminCall.Of(caller) with { IsTrial = true });
            }
            catch (AdminTrialException trial)
            {
                Types.AddRange(trial.Changes.Select(change => change.Type));
                return await write(AdminCall.Of(caller));
            }
        }

        public Task<Guid?> AuthorizeAsync(Caller caller, ProtectedCall call, AdminChange change, CancellationToken cancellationToken)
        {
            Types.Add(change.Type);
            return Task.FromResult<Guid?>(null);
        }
    }

    /// <summary>Accepts a drain without stopping the only node.</summary>
    private sealed class AnyNodeDrains(INodeTable table) : INodeTable
    {
        public Task<IReadOnlyList<NodeRow>> ReadAsync(CancellationToken cancellationToken) => table.ReadAsync(cancellationToken);

        public Task<bool> AskToDrainAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken) => Task.FromResult(true);
    }
}
