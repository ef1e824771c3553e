using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client;
using Approvals.Client.Transport;
using Approvals.Common.Text;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals person</c>: invitations, sessions and personal data, for operators.</summary>
internal static class PersonCommands
{
    public static Command Build(Session session) =>
        new("person", "List, invite, edit, deactivate or sign out people, or export or erase their data. Requires the operator role.")
        {
            DirectoryCommands.ListPeople(session), Invite(session), PersonEditCommands.Edit(session),
            PersonEditCommands.Deactivate(session), PersonEditCommands.Reactivate(session), Unlock(session), SignOut(session),
            Export(session), Erase(session),
        };

    public static void PrintLink(Session session, ParseResult parsed, InvitationLink link, string recipient)
    {
        session.Print(parsed, link.Url ?? $"Emailed a link to {recipient}.");
        var next = link.Url is null ? "The link" : $"Send this link to {recipient}. It";
        session.Terminal.Tell($"{next} works once and expires at {Format.Time(link.ExpiresAt)}.");
    }

    /// <param name="isCounted">False if the server may have erased requests that <paramref name="erasure"/> does not count.</param>
    public static void PrintErasure(Session session, ParseResult parsed, PersonErasure erasure, bool isCounted)
    {
        var table = Format.Table("Pending");
        foreach (var id in erasure.Pending)
            table.AddRow(Format.Id(id));
        session.Print(parsed, table, () => JsonSerializer.Serialize(erasure, AnswerJson.Default.PersonErasure));
        var count = Quantity.Of(erasure.Erased + erasure.Pseudonymized, "request");
        session.Terminal.Tell(isCounted ? $"The person was removed from {count}." : "The erasure was applied.");
        if (erasure.Remaining?.Count(record => record.Kind == "request") is > 0 and var kept)
            session.Terminal.Tell($"Requests that keep their content, and the name only in their hashed audit log: {kept}.");
        if (erasure.Held is { Count: > 0 } held)
            session.Terminal.Tell($"Requests that are erased when their legal hold ends: {held.Count}.");
        if (erasure.Pending.Count > 0)
            session.Terminal.Tell("Pending requests still mention this person. Decide or cancel them, then run this command again.");
        foreach (var record in erasure.Remaining?.Where(record => record.Kind != "request") ?? [])
            session.Terminal.Tell($"Not erased: {record.Kind} {record.Name}. {record.Reason}");
    }

    public static Argument<string> Name() => new("NAME") { Description = "The user name, with or without the user: prefix." };

    /// <summary>Splits the values at commas. Returns null if the option is absent.</summary>
    public static string[]? ListOf(ParseResult parsed, Option<string[]> option)
    {
        const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        return parsed.GetResult(option) is null ? null : [.. parsed.GetValue(option)!.SelectMany(value => value.Split(',', Trimmed))];
    }

    private static string PathOf(string name, string call, string? cursor) =>
        new Query($"api/people/{Uri.EscapeDataString(name)}/{call}").Add("cursor", cursor).ToString();

    private static Command Invite(Session session)
    {
        var name = Name();
        var roles = new Option<string[]>("--role")
        {
            Description = "A role to grant: requester, approver, auditor or operator. Can be repeated. Default: the roles of an existing account, or requester and approver.",
            HelpName = "ROLE",
        };
        var groups = new Option<string[]>("--group") { Description = "A group to add the person to. Can be repeated. Default: the groups of an existing account.", HelpName = "NAME" };
        var displayName = new Option<string>("--display-name") { Description = "The person's full name.", HelpName = "TEXT" };
        var send = new Option<bool>("--send") { Description = "Email the link to the person instead of printing it." };
        var command = new Command("invite", "Print or email a one-time link that sets the password of a new or existing local account.")
        {
            name, displayName, roles, groups, send, AdminApproval.WaitOption(),
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var body = new InvitationBody(parsed.GetValue(name)!, ListOf(parsed, roles), ListOf(parsed, groups))
            {
                DisplayName = parsed.GetValue(displayName),
                Send = parsed.GetValue(send),
            };
            var link = await session.ProtectedApi(parsed).PostAsync(
                "api/invitations", body, AnswerJson.Default.InvitationBody, AnswerJson.Default.InvitationLink, cancellationToken);
            PrintLink(session, parsed, link, body.Name);
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command Unlock(Session session)
    {
        var name = Name();
        var command = new Command("unlock", "Clear the failed sign-ins of a local account. Its password stays the same.") { name };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            await session.Api(parsed).PostAsync(PathOf(parsed.GetValue(name)!, "unlock", null), cancellationToken);
            session.Confirm(parsed, $"Unlocked {parsed.GetValue(name)}.");
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command SignOut(Session session)
    {
        var name = Name();
        var command = new Command("sign-out", "Revoke all of a person's sessions and tokens, and list the API keys they created, which remain valid.") { name };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var answer = await session.Api(parsed).PostAsync(PathOf(parsed.GetValue(name)!, "sign-out", null), AnswerJson.Default.PersonSignOut, cancellationToken);
            var table = Format.Table("Key", "Name", "Id");
            foreach (var key in answer.Keys)
                table.AddRow(Format.Cell(key.Prefix + "…"), Format.Cell(key.Name), Format.Cell(key.Id.ToString()));
            session.Print(parsed, table);
            session.Terminal.Tell($"Signed out {answer.Person}. This takes effect on every node within seconds.");
            if (answer.Keys.Count > 0)
                session.Terminal.Tell("The API keys above were created by this person and are still valid. Revoke them with 'approvals key revoke ID'.");
            return ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>The service answers in portions, and this command asks for all of them.</summary>
    private static Command Export(Session session)
    {
        var name = Name();
        var command = new Command("export", "Export all data about a person as JSON.") { name };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var api = session.Api(parsed);
            JsonObject? export = null;
            for (string? cursor = null; export is null || cursor is not null;)
            {
                var portion = await api.GetAsync(PathOf(parsed.GetValue(name)!, "export", cursor), AnswerJson.Default.JsonObject, cancellationToken);
                cursor = (string?)portion["nextCursor"];
                if (export is null)
                {
                    export = portion;
                    continue;
                }

                foreach (var approval in portion["approvals"]!.AsArray())
                    export["approvals"]!.AsArray().Add(approval!.DeepClone());
            }

            export["nextCursor"] = null;
            session.Output.WriteLine(JsonText.Indent(JsonSerializer.Serialize(export, AnswerJson.Default.JsonObject)));
            return ExitCodes.Ok;
        });
        return command;
    }

    private static Command Erase(Session session)
    {
        var name = Name();
        var reason = new Option<string>("--reason") { Description = "The reason for the erasure. It is kept in the audit log, so it must not identify the person.", HelpName = "TEXT", Required = true };
        var yes = new Option<bool>("--yes") { Description = "Confirm the erasure, which cannot be undone. Without it, the command only shows the effect." };
        var command = new Command("erase", "Erase a person's data, and list the pending requests and policy histories that still mention them. Safe to run again.") { name, reason, yes };
        command.Add(AdminApproval.WaitOption());
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var (api, person, body) = (session.ProtectedApi(parsed), parsed.GetValue(name)!, new ReasonBody(parsed.GetValue(reason)!));
            if (!parsed.GetValue(yes))
                throw new UsageException($"{await EffectOfAsync(api, person, cancellationToken)} Add --yes to confirm.");
            var erasure = await EraseAsync(api, person, body, isDryRun: false, cancellationToken);
            PrintErasure(session, parsed, erasure, isCounted: !api.MayBeAppliedByServer);
            return ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>It sends no reason, so that a server without dry runs refuses the call.</summary>
    private static async Task<string> EffectOfAsync(ServiceApi api, string person, CancellationToken cancellationToken)
    {
        try
        {
            var effect = await EraseAsync(api, person, new ReasonBody(""), isDryRun: true, cancellationToken);
            return $"This deactivates '{person}', and permanently erases the content of {Quantity.Of(effect.Erased, "request")}. "
                + (effect.Pseudonymized == 1
                    ? "1 other request keeps its content and shows a pseudonym."
                    : $"{effect.Pseudonymized} other requests keep their content and show a pseudonym.")
                + (effect.Held is { Count: > 0 } held ? $" {held.Count} more are erased when their legal hold ends." : "")
                + (effect.Pending.Count > 0 ? $" {effect.Pending.Count} are pending, and are left unchanged." : "");
        }
        catch (ApprovalsException refused) when (refused.Problem?.Errors?.Keys.Any(field => field is "dryRun" or "reason") == true)
        {
            return $"This permanently erases the content of all decided requests that mention '{person}', for all users.";
        }
    }

    private static async Task<PersonErasure> EraseAsync(
        ServiceApi api, string person, ReasonBody body, bool isDryRun, CancellationToken cancellationToken)
    {
        var total = new PersonErasure(0, [], null);
        do
        {
            var path = PathOf(person, "erase", total.NextCursor);
            path += isDryRun ? (total.NextCursor is null ? "?" : "&") + "dryRun=true" : "";
            var json = AnswerJson.Default;
            total = total.Plus(await api.PostAsync(path, body, json.ReasonBody, json.PersonErasure, cancellationToken));
        }
        while (total.NextCursor is not null);

        return total;
    }
}
