using System.CommandLine;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals key</c>: API keys, for operators.</summary>
internal static class KeyCommands
{
    public static Command Build(Session session) => new("key", "API keys of programs; for operators.") { Create(session), List(session), Revoke(session) };

    private static Command Create(Session session)
    {
        var name = new Argument<string>("NAME") { Description = "The key acts as service:NAME." };
        var roles = new Option<string[]>("--role") { Description = "What the key may do: requester, approver, auditor or operator. Can be repeated.", HelpName = "ROLE", Required = true };
        roles.AcceptOnlyFromAmong("requester", "approver", "auditor", "operator");
        var groups = new Option<string[]>("--group") { Description = "A group that the key belongs to. Can be repeated.", HelpName = "NAME" };
        var expires = Times.Option("--expires", "When it ends; 90d means in ninety days. Default: never.", isPast: false);
        var owner = new Option<string?>("--owner") { Description = "For the key of an agent: who answers for it and may stop it.", HelpName = "USER" };
        var run = new Option<string?>("--run") { Description = "With --owner: the run or session for which the agent works.", HelpName = "TEXT" };
        var host = new Option<string?>("--host") { Description = "With --owner: the machine on which it works.", HelpName = "TEXT" };
        var questions = new Option<int?>("--questions-per-hour") { Description = "With --owner: how often it may ask people. Default: not limited.", HelpName = "N" };
        var calls = new Option<int?>("--calls-per-hour") { Description = "With --owner: how many requests it may make, also those that nobody is asked about. Default: not limited.", HelpName = "N" };
        var command = new Command("create", "Make a key. It is shown this once.") { name, roles, groups, expires, owner, run, host, questions, calls };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var agent = new AgentProfile(parsed.GetValue(owner) ?? "")
            {
                Run = parsed.GetValue(run),
                Host = parsed.GetValue(host),
                QuestionsPerHour = parsed.GetValue(questions),
                CallsPerHour = parsed.GetValue(calls),
            };
            if (parsed.GetValue(owner) is null && agent != new AgentProfile(""))
                throw new UsageException("--run, --host, --questions-per-hour and --calls-per-hour need --owner.");
            var body = new KeyBody(parsed.GetValue(name)!, parsed.GetValue(roles) ?? [], parsed.GetValue(groups) ?? [])
            {
                ExpiresAt = parsed.GetValue(expires),
                Agent = agent.Owner.Length == 0 ? null : agent with { Owner = agent.Owner.Contains(':', StringComparison.Ordinal) ? agent.Owner : "user:" + agent.Owner },
            };
            var key = await session.Api(parsed).PostAsync("api/keys", body, AnswerJson.Default.KeyBody, AnswerJson.Default.ApiKey, cancellationToken);
            // The service shows a key only in its first answer, and when that was lost the request was repeated.
            if (key.Key is null)
                throw new InvalidOperationException($"The key was made, but the answer that showed it was lost. Revoke it with 'approvals key revoke {key.Id}' and make another.");
            session.Print(parsed, Format.Facts(
                ("Key", Format.Text(key.Key)), ("Acts as", Format.Text("service:" + key.Name)), ("Roles", Format.Text(string.Join(", ", key.Roles))),
                ("Groups", Format.Text(string.Join(", ", key.Groups))), ("Owner", Format.Text(key.Agent?.Owner)), ("Expires", Format.Text(Format.Time(key.ExpiresAt) ?? "never")), ("Id", Format.Text(key.Id.ToString()))));
            session.Terminal.Tell("Keep the key: it is not shown again.");
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command List(Session session)
    {
        var command = new Command("list", "List the keys that were made and not revoked.");
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var keys = await session.Api(parsed).GetAsync("api/keys", AnswerJson.Default.KeyList, cancellationToken);
            var table = Format.Table("Id", "Name", "Key", "Roles", "Groups", "Owner", "Run", "Host", "Last used", "Expires");
            foreach (var key in keys.Items)
            {
                table.AddRow(
                    Format.Cell(key.Id.ToString()), Format.Cell(key.Name), Format.Cell(key.Prefix + "…"), Format.Cell(string.Join(", ", key.Roles)), Format.Cell(string.Join(", ", key.Groups)),
                    Format.Cell(key.Agent?.Owner), Format.Cell(key.Agent?.Run), Format.Cell(key.Agent?.Host),
                    Format.Cell(Format.Distance(key.LastUsedAt) ?? "never"), Format.Cell(Format.Distance(key.ExpiresAt) ?? "never"));
            }

            session.Print(parsed, table);
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command Revoke(Session session)
    {
        var id = new Argument<Guid>("ID") { Description = "Id of the key, as 'approvals key list' shows it." };
        var command = new Command("revoke", "Revoke a key. It stops working within a few seconds.") { id };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            await session.Api(parsed).DeleteAsync($"api/keys/{parsed.GetValue(id):D}", cancellationToken);
            session.Terminal.Tell("The key is revoked.");
            return ExitCodes.Ok;
        });
        return command;
    }
}
