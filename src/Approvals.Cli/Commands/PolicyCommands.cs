using System.CommandLine;
using System.Text.Json;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Common.Text;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals policy</c>: named policies, which say who decides instead of who asks.</summary>
internal static class PolicyCommands
{
    public const string Policies = "api/policies";

    public static Command Build(Session session) =>
        new("policy", "Manage named policies, which set who must approve a request.") { List(session), Show(session), Apply(session), PolicyReplayCommand.Build(session), Delete(session) };

    public static string PathOf(string name) => $"{Policies}/{name}";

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
                    Format.Line(NameOf(policy)), Format.Line(policy.GetProperty("version").ToString()),
                    Format.Line(PolicyText.Requesters(policy)),
                    Format.Line(PolicyText.Deciders(policy)), Format.Line(policy.GetProperty("updatedBy").ToString()));
            }

            session.Print(parsed, table);
            WarnOfShortages(session.Terminal, policies.Items);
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
            WarnOfShortages(session.Terminal, [policy]);
            return ExitCodes.Ok;
        });
        return command;
    }

    private static void WarnOfShortages(Terminal terminal, IEnumerable<JsonElement> policies)
    {
        // Only operators get the warnings of stored policies.
        foreach (var policy in policies.Where(policy => policy.TryGetProperty("warnings", out _)))
        {
            foreach (var warning in PolicyApplication.WarningsOf(policy).Where(warning => !warning.FailsStrictMode))
                terminal.Tell(HiddenCharacters.MarkLine($"Warning: {NameOf(policy)}: {warning.Message}"));
        }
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
        var command = new Command("apply", "Apply policy files as one change, and print the differences. Requires the operator role.")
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

    public static string NameOf(JsonElement policy) => policy.GetProperty("name").GetString()!;
}
