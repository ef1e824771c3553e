using System.Text;
using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Completion;

public sealed class LimitTests
{
    private const int MaxRowBytes = 256 * 1024;

    private static PastStep Times(int count, params ApprovalCommand[] commands) => Done([.. Enumerable.Range(0, count).SelectMany(_ => commands)]);

    [Fact]
    public void Comment_200_is_accepted_and_comment_201_is_refused() =>
        Given(Requested(), Times(199, Comment(Ann))).When(Comment(Bob)).Then(Commented(Bob)).When(Comment(Ann)).ThenRefused(RefusalCode.TooMany);

    [Fact]
    public void Comment_limit_includes_comments_after_the_decision() =>
        Given(Requested(), Times(150, Comment(Ann)), Approved(Ann), Times(50, Comment(Bob))).When(Comment(Rita)).ThenRefused(RefusalCode.TooMany);

    [Fact]
    public void Retraction_50_is_accepted_and_retraction_51_is_refused() =>
        Given(Requested(quorum: 2), Times(49, Approve(Ann), Retract(Ann)), Done(Approve(Bob), Retract(Bob), Approve(Ann)))
            .When(Retract(Ann)).ThenRefused(RefusalCode.TooMany);

    [Fact]
    public void Delegation_50_is_accepted_and_delegation_51_is_refused() =>
        Given(Requested(), Times(49, DelegateTo(Ann, Dora), RevokeDelegation(Ann)), DelegatedTo(Bob, Dora)).When(DelegateTo(Ann, Dora)).ThenRefused(RefusalCode.TooMany);

    [Fact]
    public void Manual_reminder_200_is_accepted_and_manual_reminder_201_is_refused()
    {
        PastStep[] reminder = [Done(Remind(Rita)), Minutes(1)];
        Given([Requested(Request(timeoutMinutes: null)), .. Enumerable.Repeat(reminder, 199).SelectMany(steps => steps)])
            .When(Remind(Rita)).Then(Reminded()).When(Minutes(1)).When(Remind(Rita)).ThenRefused(RefusalCode.TooMany);
    }

    [Fact]
    public void Repeated_delegation_changes_nothing_at_the_delegation_limit() =>
        Given(Requested(), Times(49, DelegateTo(Ann, Dora), RevokeDelegation(Ann)), DelegatedTo(Bob, Dora)).When(DelegateTo(Bob, Dora)).ThenUnchanged();

    [Fact]
    public void Vote_is_accepted_at_the_retraction_limit() =>
        Given(Requested(quorum: 2), Times(50, Approve(Ann), Retract(Ann))).When(Approve(Ann)).Then(VoteCast(Ann));

    [Fact]
    public void Idempotency_key_is_still_recognized_at_the_comment_limit() =>
        Given(Requested(), Done(Comment(Ann) with { Key = Key("first") }), Times(199, Comment(Ann)))
            .When(Comment(Ann) with { Key = Key("first") }).ThenUnchanged()
            .When(Comment(Ann) with { Key = Key("first", "other") }).ThenRefused(RefusalCode.IdempotencyKeyReused)
            .When(Comment(Ann) with { Key = Key("second") }).ThenRefused(RefusalCode.TooMany);

    [Fact]
    public void Revoked_delegation_keeps_its_delegate_but_no_reason_and_no_voting_rights() =>
        Given(Requested(), DelegatedTo(Ann, Dora)).When(RevokeDelegation(Ann)).ThenState(approval =>
        {
            var revoked = approval.Delegations.ShouldHaveSingleItem();
            (revoked.To, revoked.Reason, revoked.Principals.Count).ShouldBe((Dora.Self, null, 0));
        });

    [Fact]
    public void State_and_list_item_stay_small_after_ten_thousand_commands()
    {
        var text = new string('é', 4_000);
        Approval approval = Decider.Decide(Id, null, Create(Request(quorum: 2) with { AllowSelfApproval = false }), Start).After!;
        var refusals = new Dictionary<RefusalCode, int>();
        ApprovalCommand[] commands =
        [
            new ApprovalCommand.AddComment(Ann, text), Approve(Ann, text), Retract(Ann), new ApprovalCommand.Delegate(Bob, Dora.Self, text), RevokeDelegation(Bob), Remind(Rita),
        ];
        for (var round = 0; round < 10_000; round++)
        {
            var key = new IdempotencyKey("k", $"{round:d32}", new string('d', 64));
            var result = Decider.Decide(Id, approval, commands[round % commands.Length] with { Key = key }, Start.AddMilliseconds(round));
            approval = result.After!;
            if (result.Refusal is { } refusal)
                refusals[refusal.Code] = refusals.GetValueOrDefault(refusal.Code) + 1;
        }

        refusals.Keys.ShouldBe([RefusalCode.TooMany]);
        (approval.Comments.Count, approval.Retractions, approval.Delegations.Count).ShouldBe((200, 50, 50));
        Size(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot).ShouldBeLessThan(MaxRowBytes);
        Size(ApprovalView.InList(approval, Start), DomainJson.Compact.ApprovalView).ShouldBeLessThan(MaxRowBytes);
    }

    [Fact]
    public void Long_remarks_are_stored_apart_from_the_state_and_left_out_of_list_items()
    {
        var text = new string('é', 4_000);
        var many = Enumerable.Range(0, 60).Select(i => new Caller(Principal.User($"voter{i}"), [], Roles.Approver)).ToArray();
        var approval = Given(
            Requested(Request() with { Stages = [new Stage("all", [new Rule([.. many.Select(voter => voter.Self)], 51)])] }),
            Done([.. many.Take(50).Select(voter => Approve(voter, text))]),
            Done([.. many.Skip(50).Select(voter => new ApprovalCommand.Delegate(voter, Principal.User("dora"), text))])).Approval!;
        Remarks.AreLarge(approval).ShouldBeTrue();
        var state = JsonSerializer.Serialize(ApprovalSnapshot.Of(approval).WithoutRemarks(), DomainJson.Compact.ApprovalSnapshot);
        Encoding.UTF8.GetByteCount(state).ShouldBeLessThan(MaxRowBytes);
        var read = JsonSerializer.Deserialize(state, DomainJson.Compact.ApprovalSnapshot)!;
        var remarks = JsonSerializer.Deserialize(JsonSerializer.Serialize(Remarks.Of(approval), DomainJson.Compact.Remarks), DomainJson.Compact.Remarks)!;
        ApprovalText.Of(read.Restore(Id, approval.Request, approval.Comments, remarks)).ShouldBe(ApprovalText.Of(approval));

        foreach (var listed in (Approval[])[read.Restore(Id, approval.Request), approval])
        {
            var item = ApprovalView.InList(listed, Start);
            item.RemarksOmitted.ShouldBe(true);
            item.Votes.Count.ShouldBe(50);
            Size(item, DomainJson.Compact.ApprovalView).ShouldBeLessThan(MaxRowBytes);
            JsonSerializer.Serialize(item, DomainJson.Compact.ApprovalView).ShouldNotContain("éé");
        }

        ApprovalView.Of(approval, Start).RemarksOmitted.ShouldBeNull();
    }

    [Fact]
    public void List_item_has_remarks_of_up_to_16_KiB_altogether()
    {
        var text = new string('é', 2 * 1024);
        var inputs = "{" + new string(' ', 4 * 1024 - 2) + "}";
        var approval = WithReason(text);
        foreach (var listed in (Approval[])[approval, ApprovalSnapshot.Of(approval).Restore(Id, approval.Request)])
        {
            var item = ApprovalView.InList(listed, Start);
            item.RemarksOmitted.ShouldBe(false);
            item.Votes.ShouldHaveSingleItem().ShouldSatisfyAllConditions(
                vote => vote.Reason.ShouldBe(text), vote => vote.Comment.ShouldBe(text), vote => vote.Inputs.ShouldBe(new RawJson(inputs)));
            item.Delegations.ShouldHaveSingleItem().Reason.ShouldBe(text);
        }

        ApprovalView.InList(WithReason(text + "."), Start).RemarksOmitted.ShouldBe(true);

        Approval WithReason(string reason) => Given(
            Requested(quorum: 2), Done(Approve(Ann, text, inputs) with { Reason = text }, new ApprovalCommand.Delegate(Bob, Dora.Self, reason))).Approval!;
    }

    [Fact]
    public void List_item_has_only_the_hash_of_a_large_context()
    {
        var least = ApprovalView.InList(
            Given(Requested(Request() with { Context = new RawJson(Padded(8 * 1024)), ContextHash = "sha256:x" })).Approval!, Start);
        (least.ContextOmitted, least.Context!.Size, least.Comments).ShouldBe((false, 8 * 1024, null));
        var large = ApprovalView.InList(
            Given(Requested(Request() with { Context = new RawJson(Padded(8 * 1024 + 1)), ContextHash = "sha256:x" })).Approval!, Start);
        (large.ContextOmitted, large.Context, large.ContextHash).ShouldBe((true, null, "sha256:x"));
    }

    private static string Padded(int size) => $$"""{"a":"{{new string('x', size - 8)}}"}""";

    private static int Size<T>(T value, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> json) => Encoding.UTF8.GetByteCount(JsonSerializer.Serialize(value, json));
}
