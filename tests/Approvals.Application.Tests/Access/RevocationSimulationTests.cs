using System.Collections.Frozen;
using Approvals.Application.Access;
using Approvals.Application.Callers;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Application.Sessions;
using Approvals.Application.Timers;
using Approvals.Domain.Principals;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit.Abstractions;

namespace Approvals.Application.Tests.Access;

/// <summary>
/// Two nodes resolve callers while permissions are revoked and granted, answers are delayed, reordered and lost, and failovers lose commits. Each answer of a
/// node must match a state that the database had after the node's last refresh began.
/// </summary>
public sealed class RevocationSimulationTests(ITestOutputHelper output)
{
    private static readonly string[] Permissions =
        [SlowAccessDatabase.Group, SlowAccessDatabase.Account, SlowAccessDatabase.Token, SlowAccessDatabase.Key, SlowAccessDatabase.Session];

    private int answers;
    private int mustRefuse;

    [Fact]
    [Trait("Tier", "CI")]
    public Task Node_that_has_seen_the_new_token_never_grants_a_revoked_permission() => Rounds.RunAsync(async seed =>
    {
        var random = new Random(seed);
        var (loads, lateAnswers) = (0, 0);
        for (var round = 0; round < Rounds.Of(200); round++)
        {
            var database = new SlowAccessDatabase(random);
            await new RandomScheduler(random).RunAsync(() => RunAsync(database, random));
            (loads, lateAnswers) = (loads + database.Loads, lateAnswers + database.LateAnswers);
        }

        output.WriteLine($"{answers} answers, of which {mustRefuse} had to refuse; {loads} loads, of which {lateAnswers} answered late");
        mustRefuse.ShouldBeGreaterThan(answers / 10);
        lateAnswers.ShouldBeGreaterThan(loads / 20);
        loads.ShouldBeLessThan(answers / 2, "the simulation must exercise cached entries");
    });

    private async Task RunAsync(SlowAccessDatabase database, Random random)
    {
        var time = new FakeTimeProvider();
        Node[] nodes = [new(database, time), new(database, time)];
        var running = new List<Task>();
        for (var step = 0; step < 600; step++)
        {
            var (node, permission) = (nodes[random.Next(nodes.Length)], Permissions[random.Next(Permissions.Length)]);
            switch (random.Next(100))
            {
                case < 2:
                    database.Toggle(permission);
                    running.Add(node.RefreshAsync(isWriter: true));
                    break;
                case < 3:
                    // As by manual SQL or an older node.
                    database.Toggle(permission);
                    break;
                case < 4:
                    database.FailOver();
                    break;
                case < 5:
                    time.Advance(TimeSpan.FromMilliseconds(random.Next(3_000)));
                    break;
                case < 15:
                    running.Add(node.RefreshAsync(isWriter: false));
                    break;
                default:
                    running.Add(CheckAsync(node, database, permission));
                    break;
            }

            await Task.Yield();
        }

        foreach (var task in running)
            await task;
    }

    private async Task CheckAsync(Node node, SlowAccessDatabase database, string permission)
    {
        var oldest = node.Seen;
        if (await node.GrantsAsync(permission) is not { } isGranted)
            return;
        var allowed = Enumerable.Range(oldest, database.Now - oldest + 1).Select(index => database.IsGrantedAt(index, permission)).ToHashSet();
        answers++;
        mustRefuse += allowed.Contains(true) ? 0 : 1;
        allowed.ShouldContain(isGranted, $"{permission}, states {oldest} to {database.Now}");
    }

    private sealed class Node
    {
        private readonly SlowAccessDatabase database;
        private readonly AccessCache cache;
        private readonly CallerResolver resolver;

        public Node(SlowAccessDatabase database, TimeProvider time)
        {
            var options = new AccessOptions();
            (this.database, cache) = (database, new AccessCache(database, database, options, time));
            var people = new PersonDirectory(database, cache);
            resolver = new CallerResolver(
                people,
                new SessionDirectory(database, endedSessions: null!, cache, time, NullLogger<SessionDirectory>.Instance),
                new ApiKeyLookup(database, cache, new DatabaseClock(time), time),
                new CredentialRecorder(store: null!, cache, options, time),
                new PermissionRules(RoleGrants.None, new DirectoryOptions(IsUsed: true), options, time),
                new KeyLineage(creators: null!, people, cache));
        }

        /// <summary>The state that was current when the newest completed refresh was requested.</summary>
        public int Seen { get; private set; }

        public async Task RefreshAsync(bool isWriter)
        {
            var requestedAt = database.Now;
            try
            {
                await (isWriter ? cache.CommittedAsync() : cache.RefreshAsync());
                Seen = Math.Max(Seen, requestedAt);
            }
            catch (JournalException)
            {
                // The node has learned nothing.
            }
        }

        /// <returns>Null if the node answered that the database is unavailable.</returns>
        public async Task<bool?> GrantsAsync(string permission)
        {
            var user = new Credential(Principal.User(permission), FrozenSet<Principal>.Empty, Roles.Approver) { AsOf = SlowAccessDatabase.Issued };
            try
            {
                var resolution = await (permission switch
                {
                    SlowAccessDatabase.Key => resolver.ResolveAgainAsync(user with { Self = Principal.Service(permission), KeyDigest = permission }),
                    SlowAccessDatabase.Session => resolver.ResolveAsync(user with { SessionId = Guid.Empty }, default),
                    _ => resolver.ResolveAsync(user, default),
                });
                return resolution.Caller is { } caller && (permission != SlowAccessDatabase.Group || caller.Groups.Contains(SlowAccessDatabase.Security));
            }
            catch (JournalException)
            {
                return null;
            }
        }
    }
}
