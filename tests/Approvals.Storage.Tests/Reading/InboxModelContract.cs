using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Combinations.Simulation;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

/// <summary>The domain's model test proves that <see cref="ModelInbox"/> is right. These tests prove that the SQL is the same.</summary>
public abstract class InboxModelContract : JournalContract
{
    private const int Checkpoints = 5;
    private const int StepsPerCheckpoint = 4;

    private readonly Dictionary<Guid, string> headHashes = [];

    [Fact]
    [Trait("Tier", "CI")]
    public Task Inbox_query_lists_the_same_requests_as_the_model() => Rounds.RunAsync(async seed =>
    {
        var random = new Random(seed);
        var worlds = Enumerable.Range(0, Rounds.Of(25)).Select(number => new World(number, RandomPolicies.Next(random))).ToList();
        var operations = worlds.ConvertAll(world => new Operations(random, world, hasHolds: random.OneIn(2)));
        var listed = 0;
        for (var checkpoint = 0; checkpoint < Checkpoints; checkpoint++)
        {
            foreach (var (world, next) in worlds.Zip(operations))
                await AdvanceAsync(world, next);
            foreach (var reader in Cast.Everyone.Concat(ResetAt(worlds[checkpoint].Now)))
            {
                var expected = worlds.SelectMany(world => world.Requests).Where(request => request.Inbox.Lists(reader)).ToList();
                (await InboxAsync(reader)).ShouldBe(expected.Select(request => request.Id), ignoreOrder: true, reader.Self.Text);
                listed += expected.Count;
            }
        }

        listed.ShouldBeGreaterThan(worlds.Count);
    });

    [Fact]
    public async Task Inbox_of_a_service_lists_a_request_under_a_named_policy_only_if_it_names_the_service()
    {
        var group = Principal.Group("bots");
        var bot = new Caller(Principal.Service("bot"), [group], Roles.Approver);
        var policy = new PolicyReference("deploy", 1);
        await CreateAsync(policy, []);
        await CreateAsync(policy, [group]);
        Guid[] votable = [await CreateAsync(policy, [bot.Self]), await CreateAsync(null, []), await CreateAsync(null, [group])];

        (await InboxAsync(bot)).ShouldBe(votable, ignoreOrder: true);
    }

    [Fact]
    public async Task Administration_request_is_listed_for_people_without_the_role_but_not_for_keys_or_embed_tokens()
    {
        var group = Principal.Group("admins");
        var ordinary = await CreateAsync(null, [group]);
        var administration = await CreateAsync(null, [group], new AdministrationMark("digest"));
        var approver = new Caller(Principal.User("ann"), [group], Roles.Approver);
        var listed = approver with { Roles = Roles.None, IsAdminApprover = true };
        var everything = new PendingFilter { Sort = PendingSort.Deadline, Limit = 100 };

        (await InboxAsync(approver)).ShouldBe([ordinary, administration], ignoreOrder: true);
        (await InboxAsync(listed)).ShouldBe([administration]);
        (await Services.GetRequiredService<IWaitingCount>().CountAsync(listed, default)).ShouldBe(1);
        var visible = await Services.GetRequiredService<IApprovalReader>().PendingAsync(listed, everything, default);
        visible.Items.ShouldHaveSingleItem().Id.ShouldBe(administration);
        (await InboxAsync(approver with { IsUnconfirmed = true })).ShouldBe([ordinary]);
        (await InboxAsync(approver with { Self = Principal.Service("bot") })).ShouldBe([ordinary]);
    }

    private static IEnumerable<Caller> ResetAt(DateTimeOffset time) => Cast.Everyone
        .Where(caller => caller.Person is not null)
        .Select(caller => caller with { Person = caller.Person! with { Account = new AccountOrigin(Cast.Operator.Self, time) } });

    private async Task<Guid> CreateAsync(PolicyReference? policy, Principal[] approvers, AdministrationMark? mark = null)
    {
        var create = (ApprovalCommand.Create)Some.Create();
        var request = create.Request with { Policy = policy, Administration = mark, Stages = [new Stage(null, [new Rule(approvers, 1)])] };
        return (await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), create with { Request = request }))).Id;
    }

    private async Task AdvanceAsync(World world, Operations operations)
    {
        var stored = world.Commits.Count;
        for (var step = 0; step < StepsPerCheckpoint; step++)
            operations.Next().Run(world);
        foreach (var (request, before, result) in world.Commits[stored..])
        {
            var chained = before is null ? null : before with { HeadHash = headHashes[request.Id] };
            // A start without an event keeps the hash of the previous state.
            var after = result.After! with { HeadHash = chained?.HeadHash ?? "" };
            var entry = JournalEntryFactory.Create(request.Id, chained, [result with { After = after }], null);
            // Histories have their own clock, freezes and concurrency groups, so the database must not compare them with the real ones.
            (await AppendAsync(entry with { NotBefore = null, NotAfter = null, FreezeChanges = null, Group = null })).ShouldBeTrue();
            headHashes[request.Id] = entry.After.HeadHash;
        }
    }

    private async Task<List<Guid>> InboxAsync(Caller caller)
    {
        var reader = Services.GetRequiredService<IApprovalReader>();
        var filter = new PendingFilter { Mine = true, Sort = PendingSort.Deadline, Limit = 100 };
        List<Guid> ids = [];
        do
        {
            var page = await reader.PendingAsync(caller, filter, default);
            ids.AddRange(page.Items.Select(approval => approval.Id));
            filter = filter with { After = page.Next };
        }
        while (filter.After is not null);

        return ids;
    }
}
