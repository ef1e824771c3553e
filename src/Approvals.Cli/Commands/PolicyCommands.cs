using System.CommandLine;
using System.Text.Json;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Approvals.Client.Transport;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals policy</c>: named policies, which say who decides instead of who asks.</summary>
internal static class PolicyCommands
{
    private const string Policies = "api/policies";

    public static Command Build(Session session) =>
        new("policy", "Manage named policies, which set who must approve a request.") { List(session), Show(session), Apply(session), PolicyReplayCommand.Build(session), Delete(session) };

    private static string PathOf(string name) => $"{Policies}/{name}";

    private static Command List(Session session)
    {
        var command = new Command("list", "List policies. Operators and auditors see all policies. Other users see the policies they can use.");
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var policies = await session.Api(parsed).GetAsync(Policies, AnswerJson.Default.PolicyList, cancellationToken);
            var table = Format.Table("Name", "Version", "Requesters", "Approvers", "Changed by");
            foreach (var policy in policies.Items)
            {
                table.AddRow(
                    Format.Cell(NameOf(policy)), Format.Cell(policy.GetProperty("version").ToString()), Format.Cell(PolicyText.List(policy, "requesters")),
                    Format.Cell(PolicyText.Deciders(policy)), Format.Cell(policy.GetProperty("updatedBy").ToString()));
            }

            session.Print(parsed, table);
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command Show(Session session)
    {
        var name = PolicyName.Argument();
        var command = new Command("show", "Show a policy. With -o json, the output can be passed to 'approvals policy apply'.") { name };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var policy = await session.Api(parsed).GetAsync(PathOf(parsed.GetValue(name)!), AnswerJson.Default.JsonElement, cancellationToken);
            session.Print(parsed, Format.Facts(
            [
                ("Name", Format.Text(NameOf(policy))),
                ("Version", Format.Text($"{policy.GetProperty("version")}, {Format.Time(policy.GetProperty("updatedAt").GetDateTimeOffset())} by {policy.GetProperty("updatedBy")}")),
                .. PolicyText.Rules(policy).Select(rule => (rule.Field, Format.Text(rule.Value))),
            ]));
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command Apply(Session session)
    {
        var paths = new Argument<string[]>("FILE") { Description = "A JSON or YAML policy file, or a directory of policy files. Use - to read JSON from standard input. Can be repeated.", Arity = ArgumentArity.OneOrMore };
        var check = new Option<bool>("--check") { Description = "Perform a dry run, and exit with code 1 if anything would change." };
        var prune = new Option<bool>("--prune") { Description = "Delete policies that are not defined in any of the files." };
        var strict = new Option<bool>("--strict")
        {
            Description = "Change nothing and exit with code 1 if a policy has a warning other than too-few-approvers.",
        };
        var allow = new Option<string[]>("--allow")
        {
            Description = "A warning code that does not fail --strict. Can be repeated.",
            HelpName = "CODE",
        };
        var command = new Command("apply", "Create or update policies from files, and print the changes. Requires the operator role.")
        {
            paths, check, prune, strict, allow, AdminApproval.WaitOption(),
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var files = await PolicyFile.ReadAsync(parsed.GetValue(paths)!, session.Terminal, cancellationToken);
            var application = new PolicyApplication(session, parsed, parsed.GetValue(check), parsed.GetValue(strict))
            {
                AllowedWarnings = parsed.GetValue(allow) ?? [],
            };
            return await application.RunAsync(files, parsed.GetValue(prune), cancellationToken);
        });
        return command;
    }

    private static Command Delete(Session session)
    {
        var name = PolicyName.Argument();
        var command = new Command("delete", "Delete a policy. Its requesters remain restricted to named policies. Requires the operator role.") { name };
        command.Add(AdminApproval.WaitOption());
        command.SetAction(async (parsed, cancellationToken) =>
        {
            await session.ProtectedApi(parsed).DeleteAsync(PathOf(parsed.GetValue(name)!), cancellationToken);
            session.Terminal.Tell("Policy deleted.");
            return ExitCodes.Ok;
        });
        return command;
    }

    private static string NameOf(JsonElement policy) => policy.GetProperty("name").GetString()!;

    /// <summary>One run of <c>apply</c>. The service judges every file before the first change, so that a mistake in one leaves all as they are.</summary>
    /// <param name="isCheck">Whether nothing is changed.</param>
    /// <param name="isStrict">Whether a warning prevents all changes.</param>
    private sealed class PolicyApplication(Session session, ParseResult parsed, bool isCheck, bool isStrict)
    {
        private readonly ServiceApi api = session.ProtectedApi(parsed);
        private readonly List<PolicyOutcome> outcomes = [];
        private bool isBlocked;

        /// <summary>The codes of the warnings that do not fail <c>--strict</c>.</summary>
        public required string[] AllowedWarnings { get; init; }

        /// <param name="prunes">Whether the policies without a file are deleted.</param>
        /// <returns>The exit code.</returns>
        public async Task<int> RunAsync(IReadOnlyList<PolicyFile> files, bool prunes, CancellationToken cancellationToken)
        {
            var stored = (await api.GetAsync(Policies, AnswerJson.Default.PolicyList, cancellationToken)).Items.ToDictionary(NameOf, StringComparer.Ordinal);
            if (await JudgeAsync(files, cancellationToken) is not { } wanted)
                return ExitCodes.Error;
            var strictFailure = isStrict ? StrictFailure(wanted) : null;
            isBlocked = strictFailure is not null && !isCheck;
            try
            {
                foreach (var (file, policy) in files.Zip(wanted))
                    await ApplyAsync(file, stored.TryGetValue(file.Name, out var known) ? known : null, policy, cancellationToken);
                foreach (var name in prunes ? stored.Keys.Except(files.Select(file => file.Name), StringComparer.Ordinal) : [])
                    await PruneAsync(name, cancellationToken);
            }
            finally
            {
                // Also after a fault, because what was changed before it stays changed.
                if (session.IsJson(parsed))
                    session.Print(parsed, Text.Empty, () => JsonSerializer.Serialize(outcomes, AnswerJson.Default.IReadOnlyListPolicyOutcome));
            }

            if (strictFailure is not null)
            {
                session.Terminal.Tell(strictFailure + " Nothing was changed.");
                return ExitCodes.Error;
            }

            return isCheck && outcomes.Exists(outcome => outcome.Result != PolicyOutcome.Unchanged) ? ExitCodes.Error : ExitCodes.Ok;
        }

        /// <returns>Why <c>--strict</c> fails; null if it passes.</returns>
        private string? StrictFailure(IReadOnlyList<JsonElement> policies)
        {
            var reported = policies.Select(WarningsOf).ToList();
            if (reported.Contains(null))
                return "The server did not report warnings. --strict requires version 0.3.0 or later on every node.";
            var count = reported.SelectMany(warnings => warnings!)
                .Count(warning => warning.FailsStrictMode && !AllowedWarnings.Contains(warning.Code, StringComparer.Ordinal));
            return count == 0 ? null : $"--strict failed because of {count} {(count == 1 ? "warning" : "warnings")}.";
        }

        /// <returns>Null if the server does not report warnings.</returns>
        private static IReadOnlyList<PolicyWarning>? WarningsOf(JsonElement policy) =>
            policy.TryGetProperty("warnings", out var warnings) ? warnings.Deserialize(AnswerJson.Default.IReadOnlyListPolicyWarning) : null;

        /// <returns>The policies as the service would store them; null when it refuses one.</returns>
        private async Task<IReadOnlyList<JsonElement>?> JudgeAsync(IReadOnlyList<PolicyFile> files, CancellationToken cancellationToken)
        {
            var policies = new List<JsonElement>();
            foreach (var file in files)
            {
                try
                {
                    policies.Add(await api.PutAsync(PathOf(file.Name) + "?dryRun=true", file.Document, cancellationToken));
                }
                catch (ApprovalsException wrong) when (wrong.Code is ErrorCodes.InvalidRequest or ErrorCodes.TooLarge)
                {
                    session.Terminal.Tell($"{file.Path}: {session.Explain(wrong)}");
                }
            }

            return policies.Count == files.Count ? policies : null;
        }

        private async Task ApplyAsync(PolicyFile file, JsonElement? stored, JsonElement wanted, CancellationToken cancellationToken)
        {
            var differences = PolicyText.Differences(stored, wanted);
            var result = stored is null ? PolicyOutcome.Created : differences.Count > 0 ? PolicyOutcome.Changed : PolicyOutcome.Unchanged;
            if (isBlocked && result != PolicyOutcome.Unchanged)
                result = PolicyOutcome.Blocked;
            else if (!isCheck && result != PolicyOutcome.Unchanged)
                await SaveAsync(file, cancellationToken);
            Tell(new PolicyOutcome(file.Name, result, result == PolicyOutcome.Blocked ? [] : differences) { Warnings = WarningsOf(wanted) });
        }

        private async Task SaveAsync(PolicyFile file, CancellationToken cancellationToken)
        {
            try
            {
                await api.PutAsync(new Query(PathOf(file.Name)).Add("source", SourceOf(file)).ToString(), file.Document, cancellationToken);
            }
            catch (ApprovalsException refused) when (refused.Problem?.Errors?.ContainsKey("source") == true)
            {
                // Servers before version 0.2.0 refuse the parameter.
                await api.PutAsync(PathOf(file.Name), file.Document, cancellationToken);
            }
        }

        /// <summary>The file, preceded by its repository if the CI system names one; null for standard input.</summary>
        private string? SourceOf(PolicyFile file) => !File.Exists(file.Path) ? null
            : (session.Environment("GITHUB_REPOSITORY") ?? session.Environment("CI_PROJECT_PATH")) is { } repository ? $"{repository}: {Path.GetFileName(file.Path)}"
            : Path.GetFileName(file.Path);

        private async Task PruneAsync(string name, CancellationToken cancellationToken)
        {
            if (!isCheck && !isBlocked)
                await api.DeleteAsync(PathOf(name), cancellationToken);
            Tell(new PolicyOutcome(name, isBlocked ? PolicyOutcome.Blocked : PolicyOutcome.Deleted, []));
        }

        private void Tell(PolicyOutcome outcome)
        {
            outcomes.Add(outcome);
            if (session.IsJson(parsed))
                return;
            session.Terminal.Write(Format.Cell(PolicyText.Outcome(outcome, isCheck)));
            foreach (var warning in outcome.Warnings ?? [])
                session.Terminal.Tell(Format.Cell(PolicyText.Warning(outcome.Name, warning)));
        }
    }
}
