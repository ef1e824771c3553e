using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client.Transport;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals person</c>: the sessions of one person, and what the service knows about the person; for operators.</summary>
internal static class PersonCommands
{
    public static Command Build(Session session) => new("person", "Sign a person out, or export or erase what the service knows; for operators.") { SignOut(session), Export(session), Erase(session) };

    private static Argument<string> Name() => new("NAME") { Description = "The person, with or without user: before the name." };

    private static string PathOf(string name, string call, string? cursor) =>
        new Query($"api/people/{Uri.EscapeDataString(name)}/{call}").Add("cursor", cursor).ToString();

    private static Command SignOut(Session session)
    {
        var name = Name();
        var command = new Command("sign-out", "End all sessions and tokens of a person.") { name };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var answer = await session.Api(parsed).PostAsync(PathOf(parsed.GetValue(name)!, "sign-out", null), AnswerJson.Default.PersonSignOut, cancellationToken);
            var table = Format.Table("Key", "Name", "Id");
            foreach (var key in answer.Keys)
                table.AddRow(Format.Cell(key.Prefix + "…"), Format.Cell(key.Name), Format.Cell(key.Id.ToString()));
            session.Print(parsed, table);
            session.Terminal.Tell($"{answer.Person} is signed out, on every node within 5 seconds.");
            if (answer.Keys.Count > 0)
                session.Terminal.Tell("The API keys above were made by this person and still work. End them with 'approvals key revoke ID'.");
            return ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>The service answers in portions, and this command asks for all of them.</summary>
    private static Command Export(Session session)
    {
        var name = Name();
        var command = new Command("export", "Print everything about a person as JSON.") { name };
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
        var reason = new Option<string>("--reason") { Description = "Why. It stays in the journal, so it must not name the person.", HelpName = "TEXT", Required = true };
        var yes = new Option<bool>("--yes") { Description = "Really do it. What is erased cannot be restored." };
        var command = new Command("erase", "Erase a person from everything but pending approvals.") { name, reason, yes };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            if (!parsed.GetValue(yes))
                throw new UsageException($"This erases the texts of all decided approvals that name '{parsed.GetValue(name)}', for everybody and for ever. Look at 'approvals person export' first, and add --yes.");
            var (api, erased, pending, remaining) = (session.Api(parsed), 0, new List<Guid>(), new List<RemainingData>());
            string? cursor = null;
            do
            {
                var portion = await api.PostAsync(
                    PathOf(parsed.GetValue(name)!, "erase", cursor), new ReasonBody(parsed.GetValue(reason)!), AnswerJson.Default.ReasonBody, AnswerJson.Default.PersonErasure, cancellationToken);
                erased += portion.Erased;
                pending.AddRange(portion.Pending);
                remaining.AddRange(portion.Remaining ?? []);
                cursor = portion.NextCursor;
            }
            while (cursor is not null);

            var table = Format.Table("Pending");
            foreach (var id in pending)
                table.AddRow(Format.Cell(id.ToString()));
            session.Print(parsed, table, () => JsonSerializer.Serialize(new PersonErasure(erased, pending, null, remaining), AnswerJson.Default.PersonErasure));
            session.Terminal.Tell($"The person was removed from {erased} approvals.");
            if (pending.Count > 0)
                session.Terminal.Tell("The pending ones still name the person. Decide or cancel them, and repeat this command.");
            foreach (var record in remaining)
                session.Terminal.Tell($"Not erased: {record.Kind} {record.Name}. {record.Reason}");
            return ExitCodes.Ok;
        });
        return command;
    }
}
