using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests;

/// <summary>Decisions and revocations that were stored before 0.6.0 have a sentence, but no reason code.</summary>
public sealed class UncodedReasonTests
{
    private const string CommandEnded = "The command that waited for the decision has ended.";

    [Theory]
    [InlineData(CommandEnded)]
    [InlineData("The agent no longer waits for an answer.")]
    [InlineData("Nobody decided while the agent waited.")]
    [InlineData("The agent that asked has ended.")]
    [InlineData("No job of the workflow can use this approval any more.")]
    [InlineData("The program that asked has ended.")]
    public void Withdrawal_has_its_code_in_the_view_but_not_in_the_state(string sentence)
    {
        var cancelled = Given(Requested()).When(new ApprovalCommand.Cancel(Rita, sentence));
        var revoked = Given(Requested(), Approved(Ann)).When(new ApprovalCommand.Revoke(Rita, sentence));

        ViewOf(cancelled).Decision!.ReasonCode.ShouldBe(ReasonCode.Withdrawn);
        ViewOf(revoked).Revoked!.ReasonCode.ShouldBe(ReasonCode.Withdrawn);
        ViewOf(revoked).Decision!.ReasonCode.ShouldBeNull();
        cancelled.Decision().Decision.ReasonCode.ShouldBeNull();
        revoked.Decision().Revocation!.ReasonCode.ShouldBeNull();
    }

    [Fact]
    public void Another_sentence_or_another_author_is_no_withdrawal()
    {
        ViewOf(Given(Requested()).When(new ApprovalCommand.Cancel(Rita, "Not today."))).Decision!.ReasonCode.ShouldBeNull();
        ViewOf(Given(Requested()).When(new ApprovalCommand.Cancel(Operator, CommandEnded))).Decision!.ReasonCode.ShouldBeNull();
        ViewOf(Given(Requested(), Approved(Ann)).When(new ApprovalCommand.Revoke(Ann, CommandEnded))).Revoked!.ReasonCode.ShouldBeNull();
    }

    [Fact]
    public void Only_a_timeout_during_a_freeze_is_frozen()
    {
        var timedOut = Given(During(Incident), Requested(), Minutes(60)).When(RunDueTimers()).Decision();
        var uncoded = timedOut.Decision with { ReasonCode = null };

        CodeOf(uncoded).ShouldBe(ReasonCode.Frozen);
        CodeOf(uncoded with { Cause = Cause.Votes }).ShouldBeNull();
        CodeOf(uncoded with { Reason = "The request did not get its approvals in time." }).ShouldBeNull();

        ReasonCode? CodeOf(Decision decision) => ApprovalView.Of(timedOut with { Decision = decision }, decision.At).Decision!.ReasonCode;
    }

    private static ApprovalView ViewOf(Scenario scenario) => ApprovalView.Of(scenario.Decision(), scenario.Now);
}
