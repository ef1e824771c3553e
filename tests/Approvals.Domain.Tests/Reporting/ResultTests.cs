using System.Text.Json;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Restoring;

namespace Approvals.Domain.Tests.Reporting;

public sealed class ResultTests
{
    private static readonly Caller Initiator = Person("ivy").As(Roles.Requester);

    private static readonly ApprovalRequest Deployment = Request(rejections: 2) with
    {
        Initiator = Initiator.Self,
        ValidForMs = 3_600_000,
        NotifyUsers = ["eve@example.com"],
        NotifyChannels = ["slack", "webhook"],
        Callback = "deployments",
    };

    private static readonly ApprovalCommand.ReportResult Failure = new(Rita, ResultOutcome.Failed)
    {
        ExitCode = 3,
        Message = "Disk full",
        Link = "https://ci.example.com/1",
    };

    private static readonly ApprovalCommand.Start Run = new(Rita, "run") { ReportsResult = true };

    [Fact]
    public void Result_is_recorded_and_the_approval_stays_valid()
    {
        var scenario = Granted().After(TimeSpan.FromMinutes(1)).When(Failure);

        var view = ApprovalView.Of(scenario.Decision(), scenario.Now);
        view.Result.ShouldBe(new ReportedResult(ResultOutcome.Failed, 3, "Disk full", "https://ci.example.com/1", scenario.Now));
        view.EffectiveStatus.ShouldBe(EffectiveStatus.Approved);
        view.Decision!.At.ShouldBe(Start);
    }

    [Fact]
    public void Only_the_requester_can_report()
    {
        foreach (var caller in new[] { Initiator, Ann, Some.Operator, Auditor, Rita.As(Roles.Approver) })
            Granted().When(Failure with { Caller = caller }).ThenRefused(RefusalCode.Forbidden);
        Granted().When(Failure with { Caller = Stranger }).ThenRefused(RefusalCode.NotFound);
    }

    [Fact]
    public void Only_an_approved_request_can_have_a_result()
    {
        Given(Requested()).When(Failure).ThenRefused(RefusalCode.NotDecided);
        Given(Requested(), Rejected(Ann)).When(Failure).ThenRefused(RefusalCode.NotApproved);
        Given(Requested(), Cancelled()).When(Failure).ThenRefused(RefusalCode.NotApproved);
        Granted().When(Erase(Some.Operator)).When(Failure).ThenRefused(RefusalCode.Erased);
    }

    [Fact]
    public void Administration_request_has_no_result()
    {
        var scenario = Granted();
        var request = Deployment with { Administration = new AdministrationMark("digest") };

        var result = Decider.Decide(Id, scenario.Decision() with { Request = request }, Failure, scenario.Now);

        result.Refusal.ShouldNotBeNull().Code.ShouldBe(RefusalCode.Forbidden);
    }

    [Fact]
    public void Result_is_accepted_after_expiration_and_revocation()
    {
        Granted().After(TimeSpan.FromHours(2)).When(Failure).Decision().Result.ShouldNotBeNull();
        Granted().When(new ApprovalCommand.Revoke(Ann, "Mistake")).When(Failure).Decision().Result.ShouldNotBeNull();
    }

    [Fact]
    public void Identical_report_changes_nothing_even_with_an_outdated_version() =>
        Granted().When(Failure).After(TimeSpan.FromMinutes(1)).When(Failure with { IfMatch = [1] }).ThenUnchanged();

    [Fact]
    public void Report_that_differs_in_any_field_is_refused()
    {
        ApprovalCommand.ReportResult[] others =
        [
            Failure with { Outcome = ResultOutcome.Succeeded }, Failure with { ExitCode = null }, Failure with { Message = "disk full" },
            Failure with { Link = null },
        ];
        foreach (var other in others)
            Granted().When(Failure).When(other).ThenRefused(RefusalCode.AlreadyReported);
    }

    [Fact]
    public void Erasure_removes_the_message_and_the_link()
    {
        var expected = new ReportedResult(ResultOutcome.Failed, 3, null, null, Start);

        Granted().When(Failure).When(Erase(Some.Operator)).Decision().Result.ShouldBe(expected);
        Granted().When(Failure).When(Erase(Some.Operator) with { Person = Rita.Self }).Decision().Result.ShouldBe(expected);
    }

    [Fact]
    public void State_without_a_result_is_stored_without_that_member() =>
        JsonSerializer.Serialize(ApprovalSnapshot.Of(Granted().Decision()), DomainJson.Compact.ApprovalSnapshot).ShouldNotContain("result");

    [Fact]
    public void Failure_notifies_the_voters_and_the_initiator_but_no_webhook() =>
        RecipientsOf(Granted(), Failure).ShouldBe(["user:bob", "user:ann", "user:ivy"]);

    [Fact]
    public void Failure_after_an_override_notifies_the_operator() =>
        RecipientsOf(Given(Requested(Deployment)).When(Override(Some.Operator)), Failure).ShouldBe(["user:olga", "user:ivy"]);

    [Fact]
    public void Failure_under_an_allowance_notifies_its_grantors()
    {
        var scenario = Granted();
        var decision = scenario.Decision().Decision with { Cause = Cause.Allowance, By = [Dora.Self] };
        var covered = scenario.Decision() with { Votes = [], Decision = decision };

        var notifications = NotificationRules.ForCommit(covered, Decider.Decide(Id, covered, Failure, scenario.Now).Events);

        notifications.Select(notification => notification.Recipient).ShouldBe(["user:dora", "user:ivy"]);
    }

    [Fact]
    public void Success_only_updates_earlier_messages() =>
        RecipientsOf(Granted(), Failure with { Outcome = ResultOutcome.Succeeded }).ShouldBe([Notification.Nobody]);

    [Fact]
    public void Failure_that_equals_the_previous_one_only_updates_earlier_messages()
    {
        RecipientsOf(Retrying(), Failure with { Link = "https://ci.example.com/2" }).ShouldBe([Notification.Nobody]);
        RecipientsOf(Retrying(), Failure with { Message = "No network" }).ShouldBe(["user:bob", "user:ann", "user:ivy"]);
    }

    [Fact]
    public void Restore_revokes_an_approval_whose_later_attempt_cannot_be_repeated()
    {
        var failed = Granted().When(Run).When(Failure).Decision();
        var retrying = Retrying().Decision();
        var succeeded = Retrying().When(Failure with { Outcome = ResultOutcome.Succeeded }).Decision();

        IsRevokedByRestore(failed, retrying).ShouldBeTrue();
        IsRevokedByRestore(retrying, succeeded).ShouldBeTrue();
        IsRevokedByRestore(succeeded, succeeded).ShouldBeFalse();
        IsRevokedByRestore(succeeded, failed).ShouldBeFalse();
        IsRevokedByRestore(Granted().Decision(), Granted().When(Run with { LeavesUnclaimed = true }).Decision()).ShouldBeFalse();
    }

    [Fact]
    public void Restore_says_that_a_cancelled_request_may_have_run()
    {
        var pending = Given(Requested(Deployment)).Approval!;

        ReasonAfter(Granted().When(Run).Decision(), wasUsed: true).ShouldContain("may already have run");
        ReasonAfter(Granted().When(Run).When(Failure).Decision(), wasUsed: false).ShouldContain("may already have run");
        ReasonAfter(Given(Requested(Deployment), Rejected(Bob), Rejected(Ann)).Approval!, wasUsed: false).ShouldNotContain("have run");

        string ReasonAfter(Approval lost, bool wasUsed) =>
            RestoreRules.Restrict(pending, new LaterState(lost, LostEvents: null, wasUsed), [], lost.UpdatedAt).After
                .ShouldBeOfType<Approval.Decided>().Decision.Reason!;
    }

    [Fact]
    public void In_app_only_choice_of_an_earlier_version_covers_failures()
    {
        var stored = PersonalPreferences.Events.Keys.Where(name => name != "resultReported")
            .ToDictionary(name => name, IReadOnlyList<string> (_) => ["in-app"], StringComparer.Ordinal);
        new PersonalPreferences(stored).ChannelsFor(NotificationKind.ResultReported).ShouldBe(["in-app"]);

        stored["decided"] = ["email"];
        new PersonalPreferences(stored).ChannelsFor(NotificationKind.ResultReported).ShouldBeNull();
    }

    private static IEnumerable<string> RecipientsOf(Scenario scenario, ApprovalCommand report)
    {
        var before = scenario.Approval;
        return NotificationRules.ForCommit(before, scenario.When(report).Last!.Events).Select(notification => notification.Recipient);
    }

    private static bool IsRevokedByRestore(Approval backup, Approval lost) =>
        RestoreRules.Restrict(backup, new LaterState(lost, LostEvents: null, WasUsed: false), [], lost.UpdatedAt).After
            is Approval.Decided { Revocation: not null };

    private static Scenario Retrying() => Granted().When(Run).When(Failure).After(TimeSpan.FromMinutes(1)).When(Run);

    /// <summary>Bob rejected, Ann approved, and Carl did not vote.</summary>
    private static Scenario Granted() => Given(Requested(Deployment), Rejected(Bob), Approved(Ann));
}
