using Approvals.Domain.Conditions;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using static Approvals.Domain.Tests.Requests.CreateRequests;

namespace Approvals.Domain.Tests.Requests;

/// <summary>The approval request that a valid create request becomes, and the largest and smallest values that are accepted.</summary>
public sealed class AcceptedRequestTests
{
    [Fact]
    public void Create_request_with_only_a_title_has_the_default_values()
    {
        var request = Accepted(Least);
        request.Title.ShouldBe("Deploy");
        new[] { request.Description, request.WorkflowId, request.JobId, request.Callback }.ShouldAllBe(text => text == null);
        request.Requester.ShouldBe(Rita.Self);
        request.Context.Text.ShouldBe("{}");
        request.ContextHash.ShouldBe(HashOf("{}"));
        var stage = request.Stages.ShouldHaveSingleItem();
        stage.Name.ShouldBeNull();
        var rule = stage.Rules.ShouldHaveSingleItem();
        rule.From.ShouldBeEmpty();
        rule.Min.ShouldBe(1);
        request.RequireMinRejections.ShouldBe(1);
        (request.AllowSelfApproval, request.RequireComment).ShouldBe((false, false));
        request.TimeoutMs.ShouldBe(3_600_000);
        request.TimeoutAction.ShouldBe(TimeoutAction.Reject);
        request.Priority.ShouldBe(Priority.Normal);
        request.Tags.ShouldBeEmpty();
        request.Escalation.ShouldBeEmpty();
        request.RemindBeforeMs.ShouldBeEmpty();
        request.Inputs.ShouldBeEmpty();
        request.NotifyUsers.ShouldBeEmpty();
        request.NotifyChannels.ShouldBeEmpty();
        request.AutoApprove.ShouldBeNull();
    }

    [Fact]
    public void Every_field_of_the_create_request_is_in_the_approval_request()
    {
        var condition = new Condition { Path = "/a", Op = "exists" };
        var request = Accepted(new CreateApprovalRequest
        {
            Title = "Deploy",
            Description = "line\nline\r\n\ttab",
            Context = new RawJson("""{"b": 1, "a": 2}"""),
            WorkflowId = "wf",
            JobId = "job",
            Tags = new Dictionary<string, string?>(StringComparer.Ordinal) { ["team"] = "payments" },
            Approvers = ["user:ann", "group:security", "user:ANN"],
            RequireMinApprovers = 2,
            RequireMinRejections = 3,
            AllowSelfApproval = true,
            RequireComment = true,
            TimeoutMs = TimeoutSpec.After(5_000),
            TimeoutAction = "escalate",
            Escalation = [new EscalationSpec(1_000, ["user:cto"]), new EscalationSpec(null, ["user:ceo"])],
            RemindBeforeMs = [300],
            AutoApprove = condition,
            Inputs = [new InputSpec("ticket") { Label = "Ticket", Type = "string", Pattern = "^CHG", Required = true }, new InputSpec("size") { Type = "choice", Choices = ["s", "m"] }],
            Priority = "critical",
            NotifyUsers = ["lead@example.com"],
            NotifyChannels = ["email", "slack", "email"],
            Callback = "hook",
        });
        (request.Description, request.WorkflowId, request.JobId, request.Callback).ShouldBe(("line\nline\r\n\ttab", "wf", "job", "hook"));
        request.Context.Text.ShouldBe("""{"b": 1, "a": 2}""");
        request.ContextHash.ShouldBe(HashOf("""{"a":2,"b":1}"""));
        request.Tags.ShouldBe(new Dictionary<string, string>(StringComparer.Ordinal) { ["team"] = "payments" });
        var rule = request.Stages.ShouldHaveSingleItem().Rules.ShouldHaveSingleItem();
        rule.From.ShouldBe([Ann.Self, Security]);
        rule.Min.ShouldBe(2);
        request.RequireMinRejections.ShouldBe(3);
        (request.AllowSelfApproval, request.RequireComment).ShouldBe((true, true));
        request.TimeoutMs.ShouldBe(5_000);
        request.TimeoutAction.ShouldBe(TimeoutAction.Escalate);
        request.Escalation.Select(level => level.AfterMs).ShouldBe([1_000, null]);
        request.Escalation[0].To.ShouldBe([Principal.User("cto")]);
        request.RemindBeforeMs.ShouldBe([300]);
        request.AutoApprove.ShouldBeSameAs(condition);
        request.Inputs[0].ShouldBe(new InputDefinition { Name = "ticket", Label = "Ticket", Type = InputType.Text, Pattern = "^CHG", Required = true });
        (request.Inputs[1].Type, request.Inputs[1].Required).ShouldBe((InputType.Choice, false));
        request.Inputs[1].Choices.ShouldBe(["s", "m"]);
        request.Priority.ShouldBe(Priority.Critical);
        request.NotifyUsers.ShouldBe(["lead@example.com"]);
        request.NotifyChannels.ShouldBe(["email", "slack"]);
    }

    [Fact]
    public void Stages_are_read_with_their_rules_and_defaults()
    {
        var stages = Accepted(Least with
        {
            Stages = [new StageSpec("first", [new RuleSpec(["group:security"], 2), new RuleSpec(["group:legal"], null)]), new StageSpec(null, [new RuleSpec(null, 3)])],
        }).Stages;
        stages.Select(stage => stage.Name).ShouldBe(["first", null]);
        stages[0].Rules.Select(rule => rule.Min).ShouldBe([2, 1]);
        stages[0].Rules[1].From.ShouldBe([Legal]);
        stages[1].Rules.ShouldHaveSingleItem().From.ShouldBeEmpty();
        stages[1].Rules[0].Min.ShouldBe(3);
    }

    [Fact]
    public void Largest_allowed_values_are_accepted()
    {
        var request = Accepted(new CreateApprovalRequest
        {
            Title = Long(199) + TrafficLight,
            Description = Long(256 * 1024),
            WorkflowId = Long(200),
            Tags = Many(50, i => "tag" + i).ToDictionary(key => key, key => (string?)Long(200), StringComparer.Ordinal),
            Approvers = [.. Many(500, i => "user:u" + i)],
            RequireMinApprovers = 500,
            RequireMinRejections = 500,
            TimeoutMs = TimeoutSpec.After(315_360_000_000),
            TimeoutAction = "escalate",
            Escalation = [.. Many(20, level => new EscalationSpec(315_359_999_981 + level, [.. Many(25, i => $"user:cto{level}-{i}")]))],
            RemindBeforeMs = [.. Many(20, _ => 315_359_999_999)],
            Inputs = [.. Many(49, i => new InputSpec("i" + i)), new InputSpec("c") { Type = "choice", Choices = [.. Many(100, i => "c" + i)] }],
            NotifyUsers = [.. Many(100, i => $"u{i}@example.com")],
            NotifyChannels = [.. Many(100, _ => "email")],
        });
        request.Tags.Count.ShouldBe(50);
        request.Stages[0].Rules[0].From.Count.ShouldBe(500);
        request.Escalation.Count.ShouldBe(20);
        request.NotifyChannels.ShouldBe(["email"]);
        request.TimeoutMs.ShouldBe(315_360_000_000);
    }

    [Fact]
    public void Largest_allowed_number_of_stages_and_rules_is_accepted() => Accepted(Least with
    {
        Stages = [.. Many(20, _ => new StageSpec("s", [.. Many(20, _ => new RuleSpec(["group:security"], 500))]))],
    }).Stages.Count.ShouldBe(20);

    [Fact]
    public void Smallest_allowed_values_are_accepted() => Accepted(Least with
    {
        RequireMinApprovers = 1,
        RequireMinRejections = 1,
        TimeoutMs = TimeoutSpec.After(2),
        Escalation = [new EscalationSpec(0, ["user:cto"]), new EscalationSpec(1, ["user:ceo"])],
        RemindBeforeMs = [1],
        Inputs = [new InputSpec("c") { Type = "choice", Choices = ["only"] }, new InputSpec("t") { Type = "string", Choices = [] }],
    }).TimeoutMs.ShouldBe(2);

    [Fact]
    public void Escalation_after_the_timeout_is_accepted_if_the_timeout_escalates() => Accepted(Least with
    {
        TimeoutMs = TimeoutSpec.After(60_000),
        TimeoutAction = "escalate",
        Escalation = [new EscalationSpec(120_000, ["user:cto"]), new EscalationSpec(null, ["user:ceo"])],
    }).Escalation.Count.ShouldBe(2);

    [Fact]
    public void Escalation_at_any_time_is_accepted_without_a_timeout() => Accepted(Least with
    {
        TimeoutMs = TimeoutSpec.Never,
        Escalation = [new EscalationSpec(31_536_000_000, ["user:cto"])],
    }).TimeoutMs.ShouldBeNull();

    [Fact]
    public void Escalation_without_a_time_is_accepted_if_the_named_approvers_can_become_too_few() =>
        Accepted(Least with { Approvers = ["user:ann"], Escalation = [new EscalationSpec(null, ["user:cto"])] }).Escalation.ShouldHaveSingleItem();

    [Fact]
    public void Escalation_without_a_time_is_accepted_if_one_rule_of_one_stage_can_run_out_of_people() => Accepted(Least with
    {
        Stages = [new StageSpec(null, [new RuleSpec(["group:security"], 1)]), new StageSpec(null, [new RuleSpec(["group:legal"], 1), new RuleSpec(["user:ann"], 1)])],
        Escalation = [new EscalationSpec(null, ["user:cto"])],
    }).Escalation.ShouldHaveSingleItem();

    [Fact]
    public void Escalation_without_a_time_is_accepted_if_a_later_one_has_a_time() =>
        Accepted(Least with { Escalation = [new EscalationSpec(null, ["user:cto"]), new EscalationSpec(60_000, ["user:ceo"])] }).Escalation.Count.ShouldBe(2);

    [Fact]
    public void Escalation_to_the_requester_and_somebody_else_is_accepted() =>
        Accepted(Least with { Escalation = [new EscalationSpec(1, ["user:rita", "user:cto"])] }).Escalation.ShouldHaveSingleItem().To.Count.ShouldBe(2);

    [Theory]
    [InlineData("low", Priority.Low)]
    [InlineData("normal", Priority.Normal)]
    [InlineData("high", Priority.High)]
    [InlineData("critical", Priority.Critical)]
    public void Priority_is_read_by_its_name(string word, Priority priority) => Accepted(Least with { Priority = word }).Priority.ShouldBe(priority);

    [Theory]
    [InlineData("string", InputType.Text)]
    [InlineData("number", InputType.Number)]
    [InlineData("boolean", InputType.Boolean)]
    public void Input_type_is_read_by_its_name(string word, InputType type) =>
        Accepted(Least with { Inputs = [new InputSpec("a") { Type = word }] }).Inputs[0].Type.ShouldBe(type);

    [Fact]
    public void Timeout_of_zero_is_the_default_and_null_is_no_timeout()
    {
        var defaults = new RequestDefaults { DefaultTimeoutMs = 42 };
        Accepted(Least, defaults).TimeoutMs.ShouldBe(42);
        Accepted(Least with { TimeoutMs = TimeoutSpec.After(0) }, defaults).TimeoutMs.ShouldBe(42);
        Accepted(Least with { TimeoutMs = TimeoutSpec.After(7) }, defaults).TimeoutMs.ShouldBe(7);
        Accepted(Least with { TimeoutMs = TimeoutSpec.Never }, defaults).TimeoutMs.ShouldBeNull();
    }

    [Fact]
    public void Timeout_action_is_the_configured_one_if_the_create_request_has_none()
    {
        Accepted(Least, new RequestDefaults { DefaultTimeoutAction = TimeoutAction.Approve }).TimeoutAction.ShouldBe(TimeoutAction.Approve);
        Accepted(Least with { TimeoutAction = "reject" }, new RequestDefaults { DefaultTimeoutAction = TimeoutAction.Approve }).TimeoutAction.ShouldBe(TimeoutAction.Reject);
        Accepted(Least with { TimeoutAction = "approve" }).TimeoutAction.ShouldBe(TimeoutAction.Approve);
    }

    [Fact]
    public void Configured_timeout_action_escalate_is_used_only_if_there_are_escalation_levels()
    {
        var defaults = new RequestDefaults { DefaultTimeoutAction = TimeoutAction.Escalate };
        Accepted(Least, defaults).TimeoutAction.ShouldBe(TimeoutAction.Reject);
        Accepted(Least with { Escalation = [new EscalationSpec(null, ["user:cto"])] }, defaults).TimeoutAction.ShouldBe(TimeoutAction.Escalate);
    }

    [Fact]
    public void Channels_are_the_configured_ones_if_the_create_request_has_none()
    {
        var defaults = new RequestDefaults { DefaultChannels = ["webhook"], KnownChannels = ["webhook", "pager"] };
        Accepted(Least, defaults).NotifyChannels.ShouldBe(["webhook"]);
        Accepted(Least with { NotifyChannels = [] }, defaults).NotifyChannels.ShouldBeEmpty();
        Accepted(Least with { NotifyChannels = ["pager"] }, defaults).NotifyChannels.ShouldBe(["pager"]);
    }

    [Fact]
    public void Requester_as_the_only_approver_is_accepted_with_self_approval() =>
        Accepted(Least with { Approvers = ["user:rita"], AllowSelfApproval = true }).AllowSelfApproval.ShouldBeTrue();
}
