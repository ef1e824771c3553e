using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.PolicyEditor;

/// <summary>A starting point for a new policy. No template binds a person, because that would restrict their other requests.</summary>
/// <param name="Key">The value of the <c>from</c> query parameter.</param>
/// <param name="Name">The suggested name of the policy.</param>
public sealed record PolicyTemplate(string Key, string Label, string Name, PolicyDocument Document)
{
    private const long Hour = TimeSpan.MillisecondsPerHour;
    private const long Day = TimeSpan.MillisecondsPerDay;

    public static PolicyTemplate Blank { get; } = new("blank", "Blank", "", new PolicyDocument());

    public static IReadOnlyList<PolicyTemplate> All { get; } =
    [
        Blank,
        new("deploy", "Deploy", "production-deploy", new PolicyDocument
        {
            Description = "Deploy to production.",
            Requesters = ["service:ci"],
            RequireInitiator = true,
            // The wait and the deployment must fit into the three hours of a job on GitLab.com.
            TimeoutMs = TimeoutSpec.After(2 * Hour),
            TimeoutAction = "reject",
            RemindBeforeMs = [Hour],
            ValidForMs = Hour,
            Environment = "production",
        }),
        new("staging", "Staging", "staging-deploy", new PolicyDocument
        {
            Description = "Deploy to staging.",
            Requesters = ["service:ci"],
            AutoApprove = Condition.AlwaysTrue,
            TimeoutMs = TimeoutSpec.After(2 * Hour),
            TimeoutAction = "reject",
            ValidForMs = Hour,
            Environment = "staging",
        }),
        new("data-fix", "Data fix", "data-fix", new PolicyDocument
        {
            Description = "Change production data.",
            RequireInitiator = true,
            RequireComment = true,
            TimeoutMs = TimeoutSpec.After(Day),
            TimeoutAction = "reject",
            ValidForMs = 4 * Hour,
        }),
        new("expense", "Expense", "expenses", new PolicyDocument
        {
            Description = "Claim an expense.",
            Everyone = true,
            // Otherwise a negative amount of any size would skip Finance.
            AutoReject =
            [
                new AutoRejectSpec(new Condition { Path = "/amount", Op = "le", Value = new RawJson("0") }, "The amount must be positive."),
            ],
            Stages =
            [
                new StageSpec("Manager", [new RuleSpec([RuleFields.Manager], null) { Fallback = [ExampleGroup.Name.Text] }]),
                new StageSpec("Finance", [new RuleSpec([ExampleGroup.Name.Text], null)])
                {
                    When = new Condition { Path = "/amount", Op = "gt", Value = new RawJson("1000") },
                    Mandatory = true,
                },
            ],
            TimeoutMs = TimeoutSpec.After(14 * Day),
            TimeoutAction = "reject",
            RemindBeforeMs = [7 * Day, 3 * Day],
            Form =
            [
                new InputSpec("amount") { Label = "Amount", Type = "money", Currency = "EUR", Required = true },
                new InputSpec("date") { Label = "Date of purchase", Type = "date", Required = true },
                new InputSpec("receipt") { Label = "Receipt", Type = "link" },
            ],
            EnforceForm = true,
        }),
    ];
}
