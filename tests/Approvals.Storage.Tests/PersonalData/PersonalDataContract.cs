using Approvals.Application.AdminLog;
using Approvals.Application.Deliveries;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.PersonalData;
using Approvals.Application.Preferences;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Application.Scim;
using Approvals.Application.TwoPerson;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Notifications;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.PersonalData;

/// <summary>Finds approvals that are too old, and removes everything about one person.</summary>
public abstract class PersonalDataContract : JournalContract
{
    private const string Address = "pat@private.example";

    private const string Secret = "zebrafish";

    private static readonly Caller Pat = Some.Person(Address, Roles.Requester | Roles.Approver);

    private IExpiredApprovals Expired => Services.GetRequiredService<IExpiredApprovals>();

    protected IPersonalDataStore Store => Services.GetRequiredService<IPersonalDataStore>();

    /// <summary>SQL for the time 100 days ago.</summary>
    protected abstract string Old { get; }

    /// <summary>Starts the second while the first waits to write the row of an approval, and completes when both have completed.</summary>
    protected abstract Task OverlapAsync(Func<Task> first, Func<Task> second);

    [Theory]
    [InlineData(DecidedAs.Approved, "approved", "votes")]
    [InlineData(DecidedAs.Automatic, "approved", "allowance")]
    [InlineData(DecidedAs.Rejected, "rejected", "unreachable")]
    [InlineData(DecidedAs.TimedOut, "rejected", "timeout")]
    [InlineData(DecidedAs.Cancelled, "cancelled", "cancel")]
    public async Task Approvals_of_one_ending_expire_when_they_are_old_enough_until_they_are_erased(DecidedAs ending, string status, string cause)
    {
        var (old, other) = (await DecidedAsync(), await DecidedAsync());
        await DecidedAsync();
        await CreatedAsync();
        await EndAsync(old, status, cause);
        await EndAsync(other, status == "approved" ? "rejected" : "approved", "votes");
        var rule = new ApprovalRetentionRule(ending, TimeSpan.FromDays(90));
        var found = await Expired.FindAsync(rule, null, default);
        found.Ids.ShouldBe([old.Id]);
        (await Expired.FindAsync(rule, found.Next, default)).Next.ShouldBeNull();

        (await AppendAsync(CommandSteps.Next(old, await NowAsync(), new ApprovalCommand.Erase(Some.Operator, "too old")))).ShouldBeTrue();
        await EndAsync(old, status, cause);
        (await Expired.FindAsync(rule, null, default)).Ids.ShouldBeEmpty();
        await DeliverAsync(old.Id, "user:ann", "the receiver said no");
        (await Expired.FindAsync(rule, null, default)).Ids.ShouldBe([old.Id], "a node ended before it erased the texts of the deliveries");
        await Services.GetRequiredService<IDeliveryLog>().EraseTextsAsync(old.Id, default);
        (await Expired.FindAsync(rule, null, default)).Ids.ShouldBeEmpty();
    }

    [Fact]
    public async Task Automatic_approvals_expire_with_the_approved_ones_unless_they_have_their_own_period()
    {
        var automatic = await DecidedAsync();
        var voted = await DecidedAsync();
        await EndAsync(automatic, "approved", "auto");
        await EndAsync(voted, "approved", "votes");
        await EndAsync(await DecidedAsync(), "rejected", "auto");
        var approved = new ApprovalRetentionRule(DecidedAs.Approved, TimeSpan.FromDays(90));

        (await Expired.FindAsync(approved, null, default)).Ids.ShouldBe([automatic.Id, voted.Id], ignoreOrder: true);
        (await Expired.FindAsync(approved with { ExcludesAutomatic = true }, null, default)).Ids.ShouldBe([voted.Id]);
        (await Expired.FindAsync(approved with { Ending = DecidedAs.Automatic }, null, default)).Ids.ShouldBe([automatic.Id]);
    }

    [Fact]
    public async Task Retention_progress_applies_only_to_rules_that_cover_the_same_approvals()
    {
        var rule = new ApprovalRetentionRule(DecidedAs.Approved, TimeSpan.FromDays(90)) { ExcludesAutomatic = true };
        var first = new PageKey(DateTimeOffset.UnixEpoch, null, Guid.CreateVersion7());
        var second = new PageKey(DateTimeOffset.UnixEpoch.AddDays(1), null, Guid.CreateVersion7());

        await Expired.SaveProgressAsync(rule, first, default);
        await Expired.SaveProgressAsync(rule, second, default);

        (await Expired.LoadProgressAsync(rule with { Age = TimeSpan.FromDays(1) }, default)).ShouldBe(second);
        (await Expired.LoadProgressAsync(rule with { ExcludesAutomatic = false }, default)).ShouldBeNull();
        (await Expired.LoadProgressAsync(new(DecidedAs.Automatic, rule.Age), default)).ShouldBeNull();
    }

    [Fact]
    public async Task Decided_approval_is_stored_without_default_values_and_is_read_unchanged()
    {
        var decided = await DecidedAsync();

        ShouldBeSame(await LoadAsync(decided.Id), decided);
        var verbose = await Database.QueryAsync(
            "SELECT id FROM approval_requests WHERE request LIKE '%:false%' OR state LIKE '%:null%' OR state LIKE '%:false%'");
        verbose.ShouldBeEmpty();
    }

    [Fact]
    public async Task Erased_approval_is_stored_without_default_values_and_is_read_unchanged()
    {
        var erased = await NextAsync(await DecidedAsync(), new ApprovalCommand.Erase(Some.Operator, "too old"));

        ShouldBeSame(await LoadAsync(erased.Id), erased);
        var verbose = await Database.QueryAsync(
            "SELECT id FROM approval_requests WHERE request LIKE '%description%' OR state LIKE '%remindersSent%'");
        verbose.ShouldBeEmpty();
    }

    [Fact]
    public async Task Person_is_found_in_requests_votes_comments_and_deliveries()
    {
        var requested = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with { Requester = Pat.Self })));
        var mentioned = await DecidedAsync(Some.Comment(Some.Ann, $"Ask {Address}!"));
        var told = await DecidedAsync();
        await DeliverAsync(told.Id, "group:ops", null, Address);
        await DecidedAsync(Some.Comment(Some.Ann, $"Ask not-{Address}"));
        var page = await Store.FindAsync(Pat.Self, Guid.Empty, default);
        page.Approvals.ShouldBe([new(requested.Id, IsNamed: true), new(mentioned.Id, IsNamed: true), new(told.Id, IsNamed: false)], ignoreOrder: true);
        (await Store.FindAsync(Pat.Self, page.Last!.Value, default)).Last.ShouldBeNull();
        (await Store.FindDeliveriesAsync(Pat.Self, told.Id, default)).Count.ShouldBe(1);
        (await Store.FindDeliveriesAsync(Pat.Self, requested.Id, default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Address_is_found_in_capitals_that_are_not_ASCII()
    {
        var mentioned = await DecidedAsync(Some.Comment(Some.Ann, "Ask JÖRG@PRIVATE.EXAMPLE!"));
        (await Store.FindAsync(Principal.User("jörg@private.example"), Guid.Empty, default)).Approvals.ShouldBe([new(mentioned.Id, IsNamed: true)]);
    }

    [Fact]
    public async Task Two_people_who_are_erased_from_one_approval_at_once_stay_erased()
    {
        var quinn = Some.Person("quinn@private.example", Roles.Requester);
        var request = Some.Request() with { Requester = quinn.Self, Stages = [new Stage("review", [new Rule([Pat.Self], 1)])] };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), new ApprovalCommand.Create(quinn, request, MinimumPolicy.None)));
        var decided = await NextAsync(created, Some.Approve(Pat));
        await DeliverAsync(decided.Id, quinn.Self.Text, null);
        var withoutPat = await NextAsync(decided, EraseOf(Pat));
        var withoutBoth = CommandSteps.Next(withoutPat, await NowAsync(), EraseOf(quinn));

        await OverlapAsync(
            () => Store.RemoveFromListsAsync(Pat.Self, decided.Id, default),
            async () =>
            {
                (await AppendAsync(withoutBoth)).ShouldBeTrue();
                await Store.RemoveFromListsAsync(quinn.Self, decided.Id, default);
            });

        (await Database.AllValuesAsync()).ShouldNotContain("private.example", Case.Insensitive);
        ShouldBeSame(await LoadAsync(decided.Id), withoutBoth.After);
    }

    [Fact]
    public async Task Nothing_names_an_erased_person_any_more()
    {
        var tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["owner"] = Secret };
        // A group may have an address as its name too.
        var stages = new[] { new Stage("review", [new Rule([Some.Ann.Self, Principal.Group(Address)], 1)]) };
        var request = Some.Request() with { Requester = Pat.Self, Title = Secret, WorkflowId = Secret, Tags = tags, Stages = stages };
        var create = new ApprovalCommand.Create(Pat, request, MinimumPolicy.None) { Key = new IdempotencyKey(Secret, "digest of the key", "digest of the body") };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), create));
        var decided = await NextAsync(created, Some.Comment(Pat, Secret), Some.Approve(Some.Ann, Secret));
        await DeliverAsync(decided.Id, Pat.Self.Text, Secret);
        await WriteProfileAsync();
        (await Database.AllValuesAsync()).ShouldSatisfyAllConditions(all => all.ShouldContain(Address), all => all.ShouldContain(Secret));

        var erased = await NextAsync(decided, EraseOf(Pat));
        await Store.RemoveFromListsAsync(Pat.Self, erased.Id, default);
        var erasure = new AdminChange(AdminChain.ErasureType, Pat.Self.Text, null, null);
        var eraser = new AdminPayloadEraser([Pat.Self], Pseudonyms.For(Guid.NewGuid()));
        await Store.RemoveFromAdminLogAsync(eraser, AdminCall.Of(Some.Operator), erasure, null, default);
        await Store.RemoveProfileAsync(Pat.Self, default);

        var left = await Database.AllValuesAsync();
        left.ShouldNotContain(Address, Case.Insensitive);
        left.ShouldNotContain(Secret, Case.Insensitive);
        (await Store.FindAsync(Pat.Self, Guid.Empty, default)).Approvals.ShouldBeEmpty();
        ShouldBeSame(await LoadAsync(decided.Id), erased);
        (await Services.GetRequiredService<IPreferenceStore>().FindAsync(Some.Bob.Self, default)).ShouldBe(new PersonalPreferences(TimeZone: "Europe/Berlin"));
        var rows = await Services.GetRequiredService<IApprovalReader>().AuditAsync(decided.Id, 0, default);
        ChainVerifier.Fault(rows, (erased.Version, erased.HeadHash)).ShouldBeNull();
    }

    [Fact]
    public async Task Note_that_a_person_was_not_reached_is_erased_also_if_it_is_written_during_the_erasure()
    {
        var told = await DecidedAsync();
        await DeliverAsync(told.Id, "user:ann", $"Ask {Address}!");
        var log = new OvertakenLog(
            Services.GetRequiredService<IDeliveryLog>(),
            () => Database.QueryAsync($"UPDATE approval_notifications SET note = '{Address} was not reached.' WHERE approval_id = {Database.Literal(told.Id)}"));
        // The gateway is not used, because the approval does not name the person.
        var eraser = new RequestEraser(Store, gateway: null!, commands: null!, log, TimeProvider.System);

        await eraser.RemoveNotificationsAsync(told.Id, [Pat.Self], default);

        (await Database.AllValuesAsync()).ShouldNotContain(Address, Case.Insensitive);
    }

    [Fact]
    public async Task Administration_request_is_erasable_once_its_target_is_erased()
    {
        var requests = Services.GetRequiredService<IProposalStore>();
        var target = await DecidedAsync();
        var erasure = await requests.ReserveAsync(new ProposalReservation("erasure", KeyId: null) { IsErasure = true }, default);
        var about = await requests.ReserveAsync(new ProposalReservation("override", KeyId: null) { TargetId = target.Id }, default);
        (await requests.ListErasableAsync(default)).ShouldBe([new(erasure, IsErasure: true, IsTargetErased: false)]);
        await requests.FinishErasureAsync(erasure, default);

        await NextAsync(target, EraseOf(Pat));

        (await requests.ListErasableAsync(default)).ShouldBe([new(about, IsErasure: false, IsTargetErased: true)]);
        await requests.FinishErasureAsync(about, default);
        (await requests.ListErasableAsync(default)).ShouldBeEmpty();
    }

    /// <summary>Everything that is kept about a person apart from approvals, and a colleague who named the person as the delegate.</summary>
    private async Task WriteProfileAsync()
    {
        var preferences = Services.GetRequiredService<IPreferenceStore>();
        var now = await NowAsync();
        await preferences.PutAsync(Pat.Self, new PersonalPreferences(TimeZone: "Europe/Berlin"), default);
        await preferences.PutAsync(Some.Bob.Self, new PersonalPreferences(TimeZone: "Europe/Berlin", OutOfOffice: new OutOfOfficePeriod(now, now.AddDays(1), Pat.Self.Text)), default);
        await Services.GetRequiredService<IKnownPeopleStore>().RecordAsync([new SeenPerson(Pat.Self, new KnownRights(new HashSet<Principal>(), Roles.Approver, now, IsDated: true))], default);
        await Services.GetRequiredService<IApiKeyStore>().AddAsync(new NewApiKey
        {
            Id = Guid.CreateVersion7(),
            Digest = "hash",
            Name = "ci",
            Prefix = "ak_",
            Roles = [],
            Groups = [],
            ExpiresAt = null,
            CreatedBy = Pat.Self,
            Guard = null,
            Agent = new AgentProfile(Pat.Self.Text),
        }, default);
        await Database.QueryAsync($"INSERT INTO disabled_destinations (channel, destination, reason, since) VALUES ('email', '{Address}', 'gone', {Old}), ('slack', 'dm:{Address}', 'gone', {Old})");
    }

    private static ApprovalCommand.Erase EraseOf(Caller person) => new(Some.Operator, "Asked to be forgotten", person.Self);

    /// <summary>Writes into the state row that the approval ended like this 100 days ago.</summary>
    private async Task EndAsync(Approval approval, string status, string cause) =>
        await Database.QueryAsync($"UPDATE approval_requests SET decided_at = {Old}, status = '{status}', cause = '{cause}' WHERE id = {Database.Literal(approval.Id)}");

    protected async Task<Approval> DecidedAsync(params ApprovalCommand[] before) => await NextAsync(await CreatedAsync(), [.. before, Some.Cancel()]);

    private async Task<Approval> NextAsync(Approval approval, params ApprovalCommand[] commands)
    {
        var entry = CommandSteps.Next(approval, await NowAsync(), commands);
        (await AppendAsync(entry)).ShouldBeTrue();
        return entry.After;
    }

    /// <summary>Replaces the outbox messages of the approval by one delivery, which has failed.</summary>
    protected async Task DeliverAsync(Guid id, string recipient, string? error, string? destination = null)
    {
        var outbox = Services.GetRequiredService<IOutbox>();
        var messages = await outbox.ReadAsync(WorkQuery.Of([id], 10), people => people, default);
        var delivery = new NewDelivery
        {
            Id = Guid.NewGuid(),
            Event = messages[^1].Event,
            Recipient = recipient,
            Channel = "email",
            Destination = destination ?? recipient,
            Template = "approval-requested",
            Status = DeliveryStatus.Failed,
            Error = error,
            Note = error,
        };
        (await outbox.WriteAsync([.. messages.Select((message, i) => new DeliveryPlan(message, i == messages.Count - 1 ? [delivery] : [], [], []))], default)).ShouldBe([id]);
    }

    private sealed class OvertakenLog(IDeliveryLog log, Func<Task> afterFirstErasure) : IDeliveryLog
    {
        private int erasures;

        public Task<IReadOnlyList<DeliveryRecord>> OfApprovalAsync(Guid approvalId, CancellationToken cancellationToken) => log.OfApprovalAsync(approvalId, cancellationToken);

        public Task<DeliveryRecord?> RetryAsync(Guid id, string? key, CancellationToken cancellationToken) => log.RetryAsync(id, key, cancellationToken);

        public async Task EraseTextsAsync(Guid approvalId, CancellationToken cancellationToken)
        {
            await log.EraseTextsAsync(approvalId, cancellationToken);
            if (++erasures == 1)
                await afterFirstErasure();
        }
    }
}
