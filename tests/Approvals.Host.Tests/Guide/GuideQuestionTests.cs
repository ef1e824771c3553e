using Approvals.Http.Addresses;
using Approvals.Web.Guide;

namespace Approvals.Host.Tests.Guide;

/// <summary>Ordinary questions, as people type them into the search of the built-in guide.</summary>
[Trait("Tier", "CI")]
public sealed class GuideQuestionTests
{
    private static readonly GuideLibrary Library = new(new Links(null, () => []));

    /// <summary>Questions from the walks of a team, a pipeline, a policy author, an approver, an auditor and an operator.</summary>
    private static readonly (string Question, string Answer)[] FromWalks =
    [
        ("invite my team", "Invite a person"),
        ("slack setup", "manifest"),
        ("someone leaves", "eactivat"),
        ("going on holiday", "delegate"),
        ("approve many requests at once", "checkbox"),
        ("workload identity", "Workloads"),
        ("script changed while waiting", "pin"),
        ("rerun a job", "once"),
        ("stop the person who started the run from approving", "initiator"),
        ("server restarts while a job waits", "restart"),
        ("test a policy", "examples"),
        ("auto approve small amounts", "autoApprove"),
        ("approve from email", "confirm"),
        ("secrets in a terraform plan", "sensitive"),
        ("who approved last week", "History"),
        ("export for an auditor", "evidence"),
        ("erase a person", "erase"),
        ("restore a backup", "restore"),
        ("roll back an upgrade", "previous"),
        ("lost the key file", "key"),
    ];

    [Fact]
    public void First_three_results_answer_most_questions_of_the_walks()
    {
        var missed = FromWalks.Select(asked => (asked.Question, asked.Answer, Hits: Library.Search(asked.Question).Hits.Take(3).ToList()))
            .Where(asked => !asked.Hits.Exists(hit => hit.Section.Text.Contains(asked.Answer, StringComparison.Ordinal)))
            .Select(asked => $"{asked.Question}: {string.Join(", ", asked.Hits.Select(hit => $"{hit.Page.Name}#{hit.Section.Anchor}"))}")
            .ToList();

        missed.Count.ShouldBeLessThanOrEqualTo(2, string.Join('\n', missed));
    }

    /// <summary>Questions that users of other approval tools ask.</summary>
    /// <param name="pages">The pages that answer the question. Any one of them is enough.</param>
    [Theory]
    [InlineData("manual approval step in GitHub Actions", "ci")]
    [InlineData("GitLab manual job that needs a second person", "ci")]
    [InlineData("required reviewers for a GitHub environment", "github")]
    [InlineData("prevent self-review of a deployment", "concepts", "common-policies")]
    [InlineData("two approvers from different teams", "common-policies")]
    [InlineData("block deployments at the weekend", "freezes")]
    [InlineData("deploy a hotfix during a code freeze", "freezes")]
    [InlineData("approve automatically after a timeout", "deadlines")]
    [InlineData("escalate to a manager if nobody answers", "deadlines")]
    [InlineData("remind approvers", "deadlines")]
    [InlineData("skip approval for small changes", "common-policies", "routing")]
    [InlineData("only require approval when certain files change", "routing", "common-policies")]
    [InlineData("cancel an older pending deployment when a new one arrives", "one-at-a-time")]
    [InlineData("wait for approval without using a runner", "ci")]
    [InlineData("review a terraform plan before apply", "terraform")]
    [InlineData("human in the loop for LangGraph", "clients-python", "samples-langgraph", "clients-typescript")]
    [InlineData("pause an Airflow DAG until someone approves", "samples-airflow")]
    [InlineData("Temporal workflow wait for approval", "samples-temporal")]
    [InlineData("make Claude Code ask before it runs a command", "agent-hooks")]
    [InlineData("gate.ask", "clients-python", "clients-typescript")]
    [InlineData("why is my job still waiting", "job-waiting")]
    [InlineData("exit code 11", "job-failed", "command-line")]
    [InlineData("approvers did not get a notification", "nobody-notified")]
    [InlineData("approve from Slack", "slack", "user-guide")]
    [InlineData("log in with Okta", "sso")]
    [InlineData("sync groups from Entra ID", "groups", "sso")]
    [InlineData("verify a webhook signature", "webhooks")]
    [InlineData("SOC 2 evidence of who approved", "audit")]
    [InlineData("schedule a nightly backup", "backup")]
    [InlineData("Akka.Management node discovery", "cluster")]
    public void Page_that_answers_is_among_the_first_three_results(string question, params string[] pages)
    {
        var hits = Library.Search(question).Hits.Take(3).ToList();
        var found = string.Join(", ", hits.Select(hit => $"{hit.Page.Name}#{hit.Section.Anchor}"));

        hits.Exists(hit => pages.Contains(hit.Page.Name, StringComparer.Ordinal)).ShouldBeTrue($"The first results are {found}.");
    }

    /// <param name="answer">Words of the answer, which the first section found must contain.</param>
    [Theory]
    [InlineData("forgot password", "Forgot password")]
    [InlineData("remove a user", "Deactivate")]
    [InlineData("gmail", "smtp.gmail.com")]
    [InlineData("add a user", "Invite a person")]
    [InlineData("account locked", "Unlock")]
    [InlineData("create a group", "Groups")]
    [InlineData("not getting emails", "Channels:Default")]
    [InlineData("make someone an admin", "operator role")]
    [InlineData("default admin password", "setup link")]
    [InlineData("invite link expired", "72 hours")]
    [InlineData("why can't I approve my own request", "allowSelfApproval")]
    [InlineData("why can't I approve", "allowSelfApproval")]
    [InlineData("cannot approve", "allowSelfApproval")]
    [InlineData("request is stuck", "Too few people can vote")]
    [InlineData("going on vacation", "delegate")]
    [InlineData("require two approvers", "requireMinApprovers")]
    [InlineData("change the port", "--urls")]
    [InlineData("teammate can't connect", "0.0.0.0")]
    [InlineData("approved by mistake", "revoke")]
    [InlineData("no policy is available", "requesters")]
    [InlineData("where is the data stored", "approvals.db")]
    [InlineData("two-factor authentication", "single sign-on")]
    [InlineData("how to log out", "Sign out")]
    [InlineData("change my email address", "new address")]
    [InlineData("slack buttons do nothing", "Socket Mode")]
    [InlineData("delete a request", "erase")]
    [InlineData("extend the deadline", "timeoutMs")]
    [InlineData("use https", "certificate")]
    public void First_result_answers_the_question(string question, string answer)
    {
        var first = Library.Search(question).Hits[0];
        first.Section.Text.ShouldContain(answer, customMessage: $"The first result is {first.Page.Name}#{first.Section.Anchor}.");
    }

    [Theory]
    [InlineData("rollback")]
    [InlineData("roll back")]
    public void Rolling_back_a_deployment_is_among_the_first_two_results(string query)
    {
        var hits = Library.Search(query).Hits.Take(2).ToList();
        var found = string.Join(", ", hits.Select(hit => $"{hit.Page.Name}#{hit.Section.Anchor}"));
        hits.Exists(hit => hit.Section.Text.Contains("--rollback", StringComparison.Ordinal)).ShouldBeTrue($"The results are {found}.");
    }
}
