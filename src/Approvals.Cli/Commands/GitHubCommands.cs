using System.CommandLine;
using System.Text.Json;
using Approvals.Cli.GitHub;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals github</c>: sets up deployments at GitHub that wait for approvals.</summary>
internal static class GitHubCommands
{
    public static Command Build(Session session) => new("github", "Set up approvals for GitHub deployments.") { Attach(session) };

    private static Command Attach(Session session)
    {
        var organization = new Option<string>("--org") { Description = "The GitHub organization.", HelpName = "NAME", Required = true };
        var environment = new Option<string>("--environment") { Description = "The environment to protect, such as production.", HelpName = "NAME", Required = true };
        var repositories = new Option<string[]>("--repository") { Description = "Limit the command to this repository. Can be repeated. Default: all repositories that are not archived.", HelpName = "NAME" };
        var app = new Option<string?>("--app") { Description = "The GitHub App's slug. Default: the app configured on the server.", HelpName = "SLUG" };
        var check = new Option<bool>("--check") { Description = "Make no changes, and exit with code 1 if a change is needed." };
        var command = new Command("attach", "Require approval for deployments in an organization's repositories. Calls GitHub with GITHUB_TOKEN.") { organization, environment, repositories, app, check };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            using var github = new GitHubAdmin(session, session.Time);
            var slug = parsed.GetValue(app) ?? await OwnAppAsync(session, parsed, cancellationToken);
            var rule = new ProtectionRule(github, parsed.GetValue(organization)!, parsed.GetValue(environment)!, slug, parsed.GetValue(check));
            var named = parsed.GetValue(repositories) ?? [];
            var outcomes = new List<AttachOutcome>();
            try
            {
                foreach (var repository in named.Length > 0 ? named : await github.RepositoriesAsync(parsed.GetValue(organization)!, cancellationToken))
                {
                    var done = await rule.AttachAsync(repository, cancellationToken);
                    // Because a misspelt name would leave deployments unprotected, we skip no repository that was named.
                    outcomes.Add(named.Length > 0 && done.Result == AttachOutcome.Skipped ? done with { Result = AttachOutcome.Failed } : done);
                    if (!session.IsJson(parsed))
                        session.Terminal.Write(Format.Cell($"{repository}: {outcomes[^1].Detail}"));
                }
            }
            finally
            {
                // Also after a fault, because what was changed before it stays changed.
                if (session.IsJson(parsed))
                    session.Print(parsed, Text.Empty, () => JsonSerializer.Serialize(outcomes, GitHubJson.Default.IReadOnlyListAttachOutcome));
            }

            if (outcomes.TrueForAll(outcome => outcome.Result == AttachOutcome.Skipped))
                throw new InvalidOperationException($"No repository in {parsed.GetValue(organization)} has the environment {parsed.GetValue(environment)}, or the token cannot access it.");
            return outcomes.Exists(outcome => outcome.Result == AttachOutcome.Failed || parsed.GetValue(check) && outcome.Result == AttachOutcome.Attached) ? ExitCodes.Error : ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>Because GitHub does not tell the app of this service from those of others, we ask the service.</summary>
    private static async Task<string> OwnAppAsync(Session session, ParseResult parsed, CancellationToken cancellationToken)
    {
        const string unknown = "Could not get the GitHub App from the service. Specify the app with --app.";
        try
        {
            return (await session.Api(parsed).GetAsync("api/github/app", AnswerJson.Default.OwnApp, cancellationToken)).Slug ?? throw new InvalidOperationException(unknown);
        }
        catch (ApprovalsException failure)
        {
            throw new InvalidOperationException($"{unknown} {session.Explain(failure)}", failure);
        }
    }
}
