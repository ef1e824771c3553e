using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals approve</c> and <c>approvals reject</c>.</summary>
internal static class VoteCommands
{
    public static Command Approve(Session session)
    {
        var options = new VoteOptions("The reason for approving. It is added to the start of the comment.");
        var allow = new Option<int?>("--allow") { Description = "Pre-approve this many similar requests, if the policy offers an allowance. Requires --allow-for.", HelpName = "N" };
        var time = Duration.Option("--allow-for", "How long the allowance lasts after the decision. Requires --allow.");
        var command = options.AddTo(new Command("approve", "Vote to approve a request."));
        command.Options.Add(allow);
        command.Options.Add(time);
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var (uses, span) = (parsed.GetValue(allow), parsed.GetValue(time));
            if ((uses is null) != (span is null))
                throw new UsageException("--allow and --allow-for must be used together.");
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(options.Id), cancellationToken);
            var client = session.Client(parsed);
            var approval = await client.GetAsync(id, cancellationToken);
            var remarks = new[] { parsed.GetValue(options.Reason), parsed.GetValue(options.Comment) }.Where(text => !string.IsNullOrWhiteSpace(text)).ToList();
            var inputs = WithShownValues(approval, options.Inputs(parsed, approval));
            var body = new ApproveBody(
                remarks.Count == 0 ? null : string.Join("\n\n", remarks), inputs, parsed.GetValue(options.Revision))
            {
                Allowance = uses is null ? null : new AllowanceGrant(uses.Value, (long)span!.Value.TotalMilliseconds),
            };
            WarnOfOmittedInputs(session.Terminal, approval, inputs);
            if (!await ApproveConfirmation.AskAsync(session.Terminal, session.Api(parsed), approval, cancellationToken))
            {
                session.Terminal.Tell("No vote was recorded.");
                return ExitCodes.Error;
            }

            return Print(session, parsed, await client.ApproveAsync(id, body, cancellationToken));
        });
        return command;
    }

    public static Command Reject(Session session)
    {
        var options = new VoteOptions("The reason for rejecting. Default: the comment. If both are missing, the command prompts for a reason in a terminal.");
        var command = options.AddTo(new Command("reject", "Vote to reject a request."));
        var changes = new Option<bool>("--request-changes")
        {
            Description = "Ask the requester to change the request and ask again. Your vote must be the one that ends the request.",
        };
        var suggest = new SuggestOption();
        command.Options.Add(changes);
        command.Options.Add(suggest.Option);
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var (reason, comment) = (parsed.GetValue(options.Reason), parsed.GetValue(options.Comment));
            if (string.IsNullOrWhiteSpace(reason))
                (reason, comment) = (comment ?? await session.Terminal.AskAsync("Reason:", cancellationToken), null);
            if (string.IsNullOrWhiteSpace(reason))
                throw new UsageException("A reason is required to reject a request. Pass it with --reason.");
            var id = await session.RequestIdAsync(parsed, parsed.GetValue(options.Id), cancellationToken);
            var client = session.Client(parsed);
            var inputs = await options.InputsAsync(parsed, id, client, cancellationToken);
            var suggestion = await suggest.ReadAsync(parsed, id, client, cancellationToken);
            var body = new RejectBody(reason, comment, inputs, parsed.GetValue(options.Revision))
            {
                ChangesRequested = parsed.GetValue(changes) || suggestion is not null ? true : null,
                Suggestion = suggestion,
            };
            return Print(session, parsed, await client.RejectAsync(id, body, cancellationToken));
        });
        return command;
    }
    /// <summary>The first approving vote fixes an omitted value as not set, whatever its default is.</summary>
    private static void WarnOfOmittedInputs(Terminal terminal, Approval approval, JsonElement? inputs)
    {
        if (inputs is not { } values)
            return;
        var omitted = approval.Inputs
            .Where(input => approval.FixedInputs?.TryGetProperty(input.Name, out _) != true)
            .Where(input => !input.Required && values.TryGetProperty(input.Name, out var value) && value.ValueKind == JsonValueKind.Null)
            .Select(input => input.Name)
            .ToList();
        if (omitted.Count > 0)
            terminal.Tell($"Your vote leaves these inputs unset: {string.Join(", ", omitted)}. To set one, add --input NAME=VALUE");
    }

    /// <summary>Adds the fixed values that the command shows, or nulls, so that the vote never agrees to a value that it did not show.</summary>
    private static JsonElement? WithShownValues(Approval approval, JsonElement? given)
    {
        var fixable = approval.Inputs.Where(input => input.Type != "string").ToList();
        if (fixable.Count == 0 || approval.Status != ApprovalStatus.Pending)
            return given;
        var shown = approval.FixedInputs is { } values ? JsonObject.Create(values)! : [];
        var inputs = given is { } typed ? JsonObject.Create(typed)! : [];
        foreach (var input in fixable)
            inputs.TryAdd(input.Name, shown[input.Name]?.DeepClone());
        return JsonElement.Parse(inputs.ToJsonString());
    }

    private static int Print(Session session, ParseResult parsed, Approval approval)
    {
        session.Print(parsed, ApprovalView.Details(approval, session.PageOf(approval.Id)));
        return ExitCodes.Ok;
    }
}

/// <summary>The argument and the options that both votes have.</summary>
internal sealed class VoteOptions(string whatReasonMeans)
{
    private readonly Option<IReadOnlyDictionary<string, string>?> inputs = Pairs.Option("--input", "A value for one of the request's input fields. Can be repeated.");

    public Argument<string> Id { get; } = ApprovalId.Argument();

    public Option<string?> Reason { get; } = new("--reason") { Description = whatReasonMeans, HelpName = "TEXT" };

    public Option<string?> Comment { get; } = new("--comment") { Description = "A comment to add to your vote.", HelpName = "TEXT" };

    public Option<int?> Revision { get; } = new("--revision") { Description = "The revision you reviewed. The vote fails if the request has since moved to another stage.", HelpName = "N" };

    public Command AddTo(Command command)
    {
        command.Arguments.Add(Id);
        foreach (var option in (Option[])[Reason, Comment, inputs, Revision])
            command.Options.Add(option);
        return command;
    }

    /// <summary>Reads the request only if there are values to convert.</summary>
    public async Task<JsonElement?> InputsAsync(ParseResult parsed, Guid id, ApprovalsClient client, CancellationToken cancellationToken) =>
        parsed.GetValue(inputs) is { Count: > 0 } ? Inputs(parsed, await client.GetAsync(id, cancellationToken)) : null;

    /// <summary>Gives each value the JSON type that the request asks for.</summary>
    /// <exception cref="UsageException">The request asks for no such value, or for one of another type.</exception>
    public JsonElement? Inputs(ParseResult parsed, Approval approval)
    {
        if (parsed.GetValue(inputs) is not { Count: > 0 } given)
            return null;
        var definitions = approval.Inputs;
        var values = new JsonObject();
        foreach (var (name, text) in given)
        {
            var definition = definitions.FirstOrDefault(input => input.Name == name)
                ?? throw new UsageException($"The request has no input named '{name}'. Available inputs: {(definitions.Count == 0 ? "none" : string.Join(", ", definitions.Select(input => input.Name)))}.");
            values[name] = definition.Type switch
            {
                "number" => decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                    ? JsonValue.Create(number) : throw new UsageException($"'{name}' must be a number, such as 12.5."),
                "boolean" => bool.TryParse(text, out var flag) ? JsonValue.Create(flag) : throw new UsageException($"'{name}' must be true or false."),
                _ => JsonValue.Create(text),
            };
        }

        return JsonElement.Parse(values.ToJsonString());
    }
}
