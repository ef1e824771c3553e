using Approvals.Http.Addresses;
using Approvals.Web.Guide;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Pages;

/// <summary>Searches in everyday words and with typing errors, judged by the section that answers each.</summary>
[Trait("Tier", "Exhaustive")]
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

    [Fact]
    public void First_three_results_answer_most_searches()
    {
        var missed = Searches.Where(search => !IsAnswered(search.Query, search.Answers))
            .Select(search => $"{search.Query}: {string.Join(", ", FirstThree(search.Query))}")
            .ToList();
        output.WriteLine($"{Searches.Length - missed.Count} of {Searches.Length} answered. Missed:\n{string.Join('\n', missed)}");

        missed.Count.ShouldBeLessThanOrEqualTo(8, string.Join('\n', missed));
    }

    private static bool IsAnswered(string query, string[] answers) =>
        FirstThree(query).Any(hit => answers.Any(answer => hit.StartsWith(answer, StringComparison.Ordinal)));

    private static IEnumerable<string> FirstThree(string query) =>
        Library.Search(query).Hits.Take(3).Select(hit => $"{hit.Page.Name}#{hit.Section.Anchor}");
}
