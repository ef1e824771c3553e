using Approvals.Application.Allowances;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Allowances;

/// <summary>The database finds what people allow when a request is created, and counts it only while it is in force.</summary>
public abstract class AllowanceContract : JournalContract
{
    private static readonly ApprovalRequest Request = Some.Request(min: 1) with
    {
        Policy = new PolicyReference("files", 1),
        Context = new RawJson("""{"path":"/a"}"""),
        Allowance = new AllowanceOffer(["/path"], 10, 3_600_000),
    };

    private IAllowances Allowances => Services.GetRequiredService<IAllowances>();

    [Fact]
    public async Task Request_that_is_allowed_asks_nobody()
    {
        (await RejectionOfAsync(Asking(Request))).ShouldBeNull();
        var granted = await GrantedAsync(2);
        (await RejectionOfAsync(Asking(Request))).ShouldBe(Rejection.Judgement);
        (await RejectionOfAsync(Asking(Request with { Context = new RawJson("""{"path":"/b"}""") }))).ShouldBeNull("it is another one");
        (await RejectionOfAsync(Asking(Request) with { AsksPeople = true })).ShouldBeNull("nobody may be covered");
        (await RejectionOfAsync(Allowed(granted))).ShouldBeNull();
    }

    [Fact]
    public async Task Nothing_is_found_when_all_is_used_but_the_use_of_the_same_key()
    {
        var granted = await GrantedAsync(1);
        var (first, other) = (Asking(Request) with { Key = Some.Key("first") }, Asking(Request) with { Key = Some.Key("other") });
        var used = await AppendedAsync(CommandSteps.Next(granted, await NowAsync(), Use(first, Guid.CreateVersion7())));
        (await RejectionOfAsync(other)).ShouldBeNull();
        (await RejectionOfAsync(first)).ShouldBe(Rejection.Judgement);
        (await Allowances.CoveringAsync(CoveredCall.Of(Request)!, other.Key!.Scope, default)).ShouldBeEmpty();
        (await Allowances.CoveringAsync(CoveredCall.Of(Request)!, first.Key!.Scope, default)).ShouldHaveSingleItem().Id.ShouldBe(granted.Id);

        (await RejectionOfAsync(Allowed(used) with { Key = first.Key })).ShouldBeNull();
        (await RejectionOfAsync(first)).ShouldBe(Rejection.Key, "the key has its approval");
    }

    [Fact]
    public async Task Key_that_has_its_approval_finds_it_and_no_allowance()
    {
        var keyed = Asking(Request) with { Key = Some.Key("before") };
        (await RejectionOfAsync(keyed)).ShouldBeNull();
        await GrantedAsync(2);
        (await RejectionOfAsync(keyed)).ShouldBe(Rejection.Key);
    }

    [Fact]
    public async Task Nothing_is_approved_by_an_allowance_that_has_ended()
    {
        var granted = await GrantedAsync(2);
        var ended = await AppendedAsync(CommandSteps.Next(granted, await NowAsync(), new ApprovalCommand.EndAllowance(Some.Ann)));
        (await RejectionOfAsync(Allowed(granted))).ShouldBe(Rejection.Judgement);
        (await RejectionOfAsync(Asking(Request))).ShouldBeNull();
        ((Approval.Decided)(await LoadAsync(ended.Id))!).Allowance!.Ended.ShouldBe(AllowanceEnd.Person);
        (await Database.CountAsync("approval_allowances", ended.Id)).ShouldBe(0);

        var brief = await GrantedAsync(2, forMs: 1);
        await Eventually.Async(async () => await NowAsync() > brief.Allowance!.Until);
        (await RejectionOfAsync(Allowed(brief))).ShouldBe(Rejection.Judgement);
        (await RejectionOfAsync(Asking(Request))).ShouldBeNull();
    }

    [Fact]
    public async Task Of_several_the_one_that_ends_first_comes_first()
    {
        var (later, sooner) = (await GrantedAsync(1), await GrantedAsync(1, forMs: 600_000));
        (await Allowances.CoveringAsync(CoveredCall.Of(Request)!, null, default)).Select(approval => approval.Id).ShouldBe([sooner.Id, later.Id]);
        foreach (var person in new[] { Some.Ann.Self, Some.Requester.Self })
            (await Allowances.OfAsync(person, default)).Select(approval => approval.Id).ShouldBe([sooner.Id, later.Id]);
        (await Allowances.OfAsync(Some.Bob.Self, default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Matching_pending_requests_are_found_oldest_first()
    {
        var newer = await WaitingAsync(Request);
        var older = await WaitingAsync(Request, ageMs: 60_000);
        await WaitingAsync(Request with { Context = new RawJson("""{"path":"/b"}""") });
        await WaitingAsync(Request with { Policy = new PolicyReference("files", 2) });
        await WaitingAsync(Request with { Requester = Principal.Service("other") });
        await WaitingAsync(Request with { WorkflowId = "other" });
        (await Allowances.WaitingAsync(await GrantedAsync(5), default)).ShouldBe([older.Id, newer.Id]);
    }

    [Fact]
    public async Task Linked_entries_are_written_together_or_not_at_all()
    {
        var waiting = await WaitingAsync(Request);
        var granted = await GrantedAsync(2);
        var entry = await ApprovingAsync(granted, waiting);
        JournalEntry[] outdated =
        [
            entry with { ExpectedVersion = granted.Version + 1 },
            entry with { NotAfter = DateTimeOffset.UnixEpoch },
            entry with { PolicyChanges = 1 },
            entry with { Linked = [entry.Linked[0] with { ExpectedVersion = waiting.Version + 1 }] },
            entry with { Linked = [entry.Linked[0] with { NotAfter = DateTimeOffset.UnixEpoch }] },
        ];
        foreach (var attempt in outdated)
        {
            (await AppendAsync(attempt)).ShouldBeFalse();
            ShouldBeSame(await LoadAsync(granted.Id), granted);
            ShouldBeSame(await LoadAsync(waiting.Id), waiting);
        }

        (await AppendAsync(entry)).ShouldBeTrue();
        ShouldBeSame(await LoadAsync(granted.Id), entry.After);
        ShouldBeSame(await LoadAsync(waiting.Id), entry.Linked[0].After);
        (await Database.CountAsync("approval_wakeups", waiting.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Use_is_counted_only_if_its_decision_wins_against_a_concurrent_vote()
    {
        var requests = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => WaitingAsync(Request)));
        Approval granted = await GrantedAsync(10);
        foreach (var (round, waiting) in requests.Index())
        {
            var (linked, vote) = (await ApprovingAsync((Approval.Decided)granted, waiting), CommandSteps.Next(waiting, await NowAsync(), Some.Approve(Some.Bob)));
            var accepted = await Task.WhenAll((round % 2 == 0 ? [linked, vote] : new[] { vote, linked }).Select(AppendAsync));
            accepted.Count(isAccepted => isAccepted).ShouldBe(1);
            granted = (await LoadAsync(granted.Id))!;
            var allowance = ((Approval.Decided)granted).Allowance!;
            (allowance.UseFor(waiting.Id, null) is not null).ShouldBe(((Approval.Decided)(await LoadAsync(waiting.Id))!).Decision.Cause == Cause.Allowance);
            if (allowance.Left == 0)
                break;
        }
    }

    [Fact]
    public async Task Request_that_waited_for_an_allowance_counts_as_a_question()
    {
        var waiting = await WaitingAsync(Request, ageMs: 1_000);
        var granted = await GrantedAsync(2);
        await AppendedAsync(await ApprovingAsync(granted, waiting));
        (await RejectionOfAsync(Allowed(granted))).ShouldBeNull();
        (await Services.GetRequiredService<IRecentCreates>().CountAsync(Request.Requester, TimeSpan.FromHours(1), onlyAsked: true, default)).Count.ShouldBe(2);
    }

    private async Task<Approval> WaitingAsync(ApprovalRequest request, int ageMs = 0) =>
        await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), (await NowAsync()).AddMilliseconds(-ageMs), Asking(request)));

    private async Task<JournalEntry> ApprovingAsync(Approval.Decided granted, Approval waiting)
    {
        var (use, decision) = WaitingRequestRules.Approve(granted, waiting, Use(Asking(Request), waiting.Id), await NowAsync()).ShouldNotBeNull();
        return JournalEntryFactory.Create(granted.Id, granted, [use], null) with { PolicyChanges = 0, Linked = [JournalEntryFactory.Create(waiting.Id, waiting, [decision], null)] };
    }

    private static ApprovalCommand.Create Asking(ApprovalRequest request) => new(Some.Requester, request, MinimumPolicy.None);

    private static ApprovalCommand.Create Allowed(Approval granted) => Asking(Request) with { Allowance = new AllowanceReference(granted.Id, [Some.Ann.Self]) };

    private static ApprovalCommand.UseAllowance Use(ApprovalCommand.Create create, Guid id) => new(Some.Requester, id, CoveredCall.Of(create.Request)!) { Key = create.Key };

    private async Task<Approval.Decided> GrantedAsync(int uses, long forMs = 3_600_000)
    {
        var asked = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Asking(Request)));
        var vote = (ApprovalCommand.CastVote)Some.Approve(Some.Ann) with { Allowance = new AllowanceGrant(uses, forMs) };
        return (Approval.Decided)await AppendedAsync(CommandSteps.Next(asked, await NowAsync(), vote));
    }

    private async Task<Approval> AppendedAsync(JournalEntry entry)
    {
        (await AppendAsync(entry)).ShouldBeTrue();
        return entry.After;
    }

    private async Task<Rejection?> RejectionOfAsync(ApprovalCommand.Create create) =>
        (await Journal.AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), create).JudgedAs(create), default)).Rejection;
}
