using Approvals.Domain.Agreement;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Receipts;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Inputs;

public sealed class AgreedInputsTests
{
    private static readonly ApprovalRequest Refund = Request(quorum: 2) with
    {
        FixesInputs = true,
        Inputs =
        [
            new InputDefinition { Name = "amount", Label = "Amount", Type = InputType.Number, Default = "5000" },
            new InputDefinition { Name = "notify", Type = InputType.Boolean },
            new InputDefinition { Name = "note" },
        ],
    };

    [Theory]
    [InlineData(null)]
    [InlineData("""{"amount":200.0}""")]
    [InlineData("""{"amount":200,"notify":null}""")]
    public void Later_approver_agrees_to_the_first_values(string? inputs)
    {
        var decided = AfterAnn("""{"amount":200}""").When(Approve(Bob, inputs: inputs)).Decision();
        decided.Decision.Inputs!.Text.ShouldBe("""{"amount":200}""");
        ReceiptView.Of(decided).Inputs!.Text.ShouldBe("""{"amount":200}""");
    }

    [Theory]
    [InlineData("""{"amount":5000}""", "inputs.amount", "200")]
    [InlineData("""{"amount":null}""", "inputs.amount", "200")]
    [InlineData("""{"notify":false}""", "inputs.notify", "not set")]
    public void Other_value_is_refused_with_the_fixed_one(string inputs, string field, string value)
    {
        var refused = AfterAnn("""{"amount":200}""").When(Approve(Bob, inputs: inputs)).ThenRefused(RefusalCode.InputsConflict);
        refused.Last!.Refusal!.Errors![field].ShouldBe([$"An earlier approval fixed this value: {value}."]);
    }

    [Fact]
    public void Repeated_vote_with_another_value_is_refused() =>
        AfterAnn("""{"amount":200}""").When(Approve(Ann, inputs: """{"amount":5000}""")).ThenRefused(RefusalCode.InputsConflict);

    [Fact]
    public void Values_stay_fixed_until_no_approving_vote_remains()
    {
        var three = Refund with { Stages = Request(quorum: 3).Stages };
        var scenario = Given(Requested(three), Done(Approve(Ann, inputs: """{"amount":200}"""), Approve(Bob), Retract(Ann)));
        scenario.When(Approve(Carl, inputs: """{"amount":300}""")).ThenRefused(RefusalCode.InputsConflict);
        scenario.When(Done(Retract(Bob), Approve(Carl, inputs: """{"amount":300}""")));
        ApprovalView.Of(scenario.Open(), Start).FixedInputs!.Text.ShouldBe("""{"amount":300,"notify":null}""");
    }

    [Fact]
    public void Form_shows_fixed_values_as_facts_and_starts_with_the_latest_answer()
    {
        var form = new VoteForm(AfterAnn("""{"amount":200,"note":"Half of it"}""").Open());
        form.FixedLines.ShouldBe(["Amount: 200", "notify: not set"]);
        form.AnswerLines.ShouldBe(["note: Half of it"]);
        form.Fields.Select(field => (field.Name, field.Default)).ShouldBe([("note", "Half of it")]);
    }

    [Fact]
    public void Vote_from_a_place_that_showed_no_values_does_not_agree_to_them() =>
        AfterAnn("""{"amount":200}""").When(Approve(Bob, inputs: VoteForm.Unseen(Refund)!.Text)).ThenRefused(RefusalCode.InputsConflict);

    [Theory]
    [InlineData("""{"note":"second"}""", "second", true)]
    [InlineData("""{"note":"first"}""", "first", false)]
    [InlineData(null, "first", false)]
    public void Decision_has_the_latest_answer_and_a_change_is_told_to_earlier_approvers(string? inputs, string answer, bool isTold)
    {
        var scenario = AfterAnn("""{"note":"first"}""");
        var before = scenario.Open();
        var decided = scenario.When(Approve(Bob, inputs: inputs)).Decision();
        decided.Decision.Inputs!.Text.ShouldBe($$"""{"note":"{{answer}}"}""");
        ReceiptView.Of(decided).Inputs.ShouldBeNull();
        NotificationRules.ForCommit(before, scenario.Last!.Events)
            .Where(notification => notification.Kind == NotificationKind.VoteCast)
            .Select(notification => notification.Recipient)
            .SingleOrDefault()
            .ShouldBe(isTold ? Ann.Self.Text : null);
    }

    [Fact]
    public void Request_of_an_earlier_version_keeps_the_inputs_of_the_deciding_vote()
    {
        var decided = Given(Requested(Refund with { FixesInputs = false }), Done(Approve(Ann, inputs: """{"amount":200}""")))
            .When(Approve(Bob, inputs: """{"amount":5000}""")).Decision();
        decided.Decision.Inputs!.Text.ShouldBe("""{"amount":5000}""");
        ReceiptView.Of(decided).Inputs.ShouldBeNull();
    }

    [Theory]
    [InlineData(false, """{"amount":5000}""")]
    [InlineData(true, """{"amount":200}""")]
    public void Timeout_approves_the_fixed_values_or_else_the_defaults(bool hasVote, string expected)
    {
        var scenario = Given(Requested(Refund with { TimeoutAction = TimeoutAction.Approve }));
        if (hasVote)
            scenario.When(Approve(Ann, inputs: """{"amount":200}"""));
        scenario.When(Minutes(61)).When(RunDueTimers()).Decision().Decision.Inputs!.Text.ShouldBe(expected);
    }

    [Fact]
    public void Override_can_replace_a_default()
    {
        var command = Override(Operator) with { Inputs = new RawJson("""{"notify":true}""") };
        Given(Requested(Refund)).When(command).Decision().Decision.Inputs!.Text.ShouldBe("""{"amount":5000,"notify":true}""");
        Given(Requested(Refund)).When(command with { Inputs = new RawJson("""{"amount":"all"}""") }).ThenRefused(RefusalCode.InvalidInputs);
    }

    private static Scenario AfterAnn(string inputs) => Given(Requested(Refund), Done(Approve(Ann, inputs: inputs)));
}
