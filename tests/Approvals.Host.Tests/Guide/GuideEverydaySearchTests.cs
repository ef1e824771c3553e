using Approvals.Http.Addresses;
using Approvals.Web.Guide;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Guide;

/// <summary>Searches in everyday words and with typing errors, judged by the section that answers each.</summary>
[Trait("Tier", "CI")]
public sealed class GuideEverydaySearchTests(ITestOutputHelper output)
{
    private static readonly GuideLibrary Library = new(new Links(null, () => []));

    /// <summary>Each answer is the start of <c>page#anchor</c>. The searches and their answers are model-labelled.</summary>
    private static readonly (string Query, string[] Answers)[] Searches =
    [
        ("how long is an approval valid", ["deadlines#let-an-approval-expire"]),
        ("take back my vote", ["user-guide#undo-a-vote"]),
        ("download history as a spreadsheet", ["user-guide#export-history"]),
        ("no deployments on Fridays", ["freezes#freeze-every-weekend", "freezes#freeze-deployments"]),
        ("end a freeze early", ["freezes#lift-a-freeze"]),
        ("delegte my vote", ["user-guide#delegate-your-vote", "voting#delegation"]),
        ("webhok signature", ["webhooks#verify-webhook-signatures"]),
        ("how long are requests kept", ["privacy#set-a-retention-period", "privacy#data-retention"]),
        ("my boss should approve my expenses", ["common-policies#ask-the-requesters-manager"]),
        ("leaked api key", ["api-keys#revoke-an-api-key", "api-keys#rotate-an-api-key"]),
        ("stop getting notifications at night", ["user-guide#change-your-notification", "delivery#preferences"]),
        ("send a request back to the author", ["request-changes#"]),
        ("legal first, then finance", ["common-policies#approve-in-sequence", "concepts#multi-stage"]),
        ("employee left the company", ["sign-in#edit-reset-or-deactivate", "groups#deprovision", "permissions#when-a-user-leaves"]),
        ("kubernets helm install", ["install#deploy-on-kubernetes", "install#install-the-helm-chart"]),
        ("switch from sqlite to postgres", ["backup#move-from-sqlite-to-postgresql"]),
        ("which version is in production", ["deployments#"]),
        ("keep policies in git", ["policies#manage-policies-as-code", "policy-fields#policy-files"]),
        ("four eyes for admin changes", ["two-person-administration#"]),
        ("lost my phone with the passkey", ["sign-in#lost-passkeys"]),
        ("prometheus dashbord", ["monitoring#"]),
        ("right to be forgotten", ["privacy#erase-a-persons-data", "privacy#data-retention"]),
        ("change the wording of the emails", ["delivery#customize-notification-templates", "message-templates#"]),
        ("two deploys ran at the same time", ["one-at-a-time#"]),
        ("run behind nginx", ["admin-guide#set-up-nginx", "admin-guide#reverse-proxy"]),
        ("stop asking me about the same command", ["allowances#", "agent-hooks#approve-routine-calls"]),
        ("how long does a session last", ["sign-in#sessions"]),
        ("send audit events to Splunk", ["audit#send-the-audit-log-to-a-siem"]),
        ("only approve during office hours", ["routing#working-hours"]),
        ("disk is filling up", ["privacy#free-disk-space", "privacy#set-a-retention-period"]),
    ];

    /// <summary>Do not tune the ranking for these searches, so that they show how well it does on others.</summary>
    private static readonly (string Query, string[] Answers)[] HeldOut =
    [
        ("how long does an invitation link work",
            ["sign-in#invite-a-user", "troubleshooting#the-invit", "troubleshooting#how-do-i-add-a-user"]),
        ("how long can a request wait", ["deadlines#", "concepts#timeouts", "requests#timeouts"]),
        ("remnider for approvers", ["deadlines#remind", "concepts#timeouts"]),
        ("terrafrom plan in CI", ["terraform#"]),
        ("reassign a request to somebody else", ["user-guide#cancel-reassign", "voting#replacement", "user-guide#delegate"]),
        ("repeating maintenance window", ["freezes#freeze-every-weekend", "requests#freeze-schedules"]),
        ("open the history in Excel", ["user-guide#export-history"]),
        ("delegation while on leave", ["user-guide#set-an-out-of-office", "voting#out-of-office", "user-guide#delegate"]),
        ("attach a screenshot to a request", ["artifacts#attach-a-file", "display#pictures"]),
        ("revocation of an approval", ["starting#revoke-an-approval", "starting#who-can-revoke"]),
        ("rate limit exceeded", ["api#rate-limits", "troubleshooting#the-api-returns-503", "settings#rate-limits"]),
        ("microsoft teams channel", ["slack#set-up-microsoft-teams", "slack#microsoft-teams"]),
        ("office 365 smtp", ["email#authenticate-with-oauth"]),
        ("keycloack login", ["sso#keycloak"]),
        ("promotion from staging", ["environments#", "starting#promotion"]),
        ("resend a failed webhook", ["webhooks#retry-a-failed-webhook"]),
        ("daily summary instead of single emails", ["delivery#digests"]),
        ("install the command line tool", ["install#install-the-cli", "command-line#installation"]),
        ("zero downtime upgrade", ["upgrade#do-a-rolling-upgrade", "cluster#restart-a-node-without"]),
        ("prove that the log was not tampered with", ["audit#verify-the-audit-log", "audit#signed-roots"]),
        ("litigation hold", ["privacy#set-a-legal-hold"]),
        ("mock approvals in unit tests", ["client#unit-test", "clients-python#unit-test", "clients-typescript#unit-test"]),
        ("monorepo with several services", ["what-ships#deploy-one-service"]),
        ("emergency stop for an agent", ["api-keys#stop-an-agent"]),
        ("codeowners", ["common-policies#ask-code-owners"]),
        ("hardware requirements", ["cluster#sizing", "performance#memory"]),
        ("how long are deliveries retried", ["notification-rules#retries"]),
        ("quorom of three", ["common-policies#require-two-approvers", "concepts#multi-stage"]),
        ("form for requesters with an amount", ["policy-fields#request-forms"]),
        ("serve under /approvals path", ["admin-guide#serve-under-a-subpath"]),
    ];

    [Fact]
    public void First_three_results_answer_most_searches() => ShouldMissAtMost(8, Searches);

    [Fact]
    public void First_three_results_answer_most_searches_that_were_held_out() => ShouldMissAtMost(10, HeldOut);

    [Theory]
    [InlineData("how long does an allowance last", "allowances#allowances", "allowances#grant-an-allowance")]
    [InlineData("export expense values to Excel", "user-guide#export-history")]
    [InlineData("recurring freeze", "freezes#freeze-every-weekend")]
    [InlineData("esclation", "deadlines#")]
    public void Answer_is_among_the_first_three_results(string query, params string[] answers) =>
        IsAnswered(query, answers).ShouldBeTrue($"The first results are {string.Join(", ", FirstThree(query))}.");

    private void ShouldMissAtMost(int limit, (string Query, string[] Answers)[] searches)
    {
        var missed = searches.Where(search => !IsAnswered(search.Query, search.Answers))
            .Select(search => $"{search.Query}: {string.Join(", ", FirstThree(search.Query))}")
            .ToList();
        output.WriteLine($"{searches.Length - missed.Count} of {searches.Length} answered. Missed:\n{string.Join('\n', missed)}");

        missed.Count.ShouldBeLessThanOrEqualTo(limit, string.Join('\n', missed));
    }

    private static bool IsAnswered(string query, string[] answers) =>
        FirstThree(query).Any(hit => answers.Any(answer => hit.StartsWith(answer, StringComparison.Ordinal)));

    private static IEnumerable<string> FirstThree(string query) =>
        Library.Search(query).Hits.Take(3).Select(hit => $"{hit.Page.Name}#{hit.Section.Anchor}");
}
