using System.Globalization;
using Approvals.Api.Allowances;
using Approvals.Api.Comments;
using Approvals.Api.Delegations;
using Approvals.Api.Freezes;
using Approvals.Api.Requests;
using Approvals.Api.Starting;
using Approvals.Api.Voting;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;
using Approvals.Web.Components;
using Approvals.Web.Guards;

namespace Approvals.Web.Review;

/// <summary>Reads a posted form as a command. The request bodies of the API validate the fields, so that pages and API have the same rules.</summary>
public sealed class ReviewForm(IFormCollection form)
{
    private static readonly string[] Kept = ["comment", "reason", "from", "to", "text", "outcome", "uses", "forMs"];

    public bool IsConfirmed => form["confirmed"] == "yes";

    /// <summary>The name of the delegate, as typed; null when there is none.</summary>
    public string? Delegate => Text("to");

    /// <summary>The name that the person has confirmed although nobody has signed in with it; null when they were not asked.</summary>
    public string? IsSureOf => Text("sure");

    public int? Revision => int.TryParse(form["revision"], CultureInfo.InvariantCulture, out var revision) ? revision : null;

    /// <summary>The values that the person typed, so that the page can show them again.</summary>
    public IReadOnlyDictionary<string, string> Typed => form
        .Where(part => Kept.Contains(part.Key, StringComparer.Ordinal) || part.Key.StartsWith(InputField.Prefix, StringComparison.Ordinal))
        .ToDictionary(part => part.Key, part => part.Value.ToString(), StringComparer.Ordinal);

    /// <summary>All texts that the person typed, one paragraph each; null when there are none.</summary>
    public string? TypedText => Join(new[] { Text("reason"), Text("comment"), Text("text") }.OfType<string>());

    private static string? Join(IEnumerable<string> texts) => string.Join("\n\n", texts) is { Length: > 0 } all ? all : null;

    /// <summary>The command; null if its fields have errors, which are added to <paramref name="errors"/>.</summary>
    public ApprovalCommand? Read(ActionText action, Caller caller, Approval approval, ValidationErrors errors)
    {
        var command = action.Key switch
        {
            "approve" => Checked(new ApproveBody(Text("comment"), Inputs(approval), Revision), errors)?.CommandOf(caller),
            "allow" => Checked(new ApproveBody(Text("comment"), Inputs(approval), Revision, Allowance(approval)), errors)?.CommandOf(caller),
            "reject" => Checked(Rejection, errors)?.CommandOf(caller),
            "delegate" => Checked(new DelegateBody(Delegate is { } to ? PersonField.Principal(to) : null, Text("reason"), Revision), errors)?.CommandOf(caller),
            "replace" => Checked(new ReplaceBody(Text("from") is { } from ? PersonField.Principal(from) : null, Delegate is { } other ? PersonField.Principal(other) : null, Text("reason"), Revision), errors)?.CommandOf(caller),
            "cancel" => Checked(new CancelBody(Text("reason"), Revision), errors)?.CommandOf(caller),
            "override" => Checked(new OverrideBody(Text("outcome"), Text("reason"), Revision), errors)?.CommandOf(caller),
            "revoke-approval" => Checked(new RevokeBody(Text("reason"), Revision), errors)?.CommandOf(caller),
            "exempt" => Checked(new ExemptBody(Text("reason"), Revision), errors)?.CommandOf(caller),
            "release" => Checked(new ReleaseBody(Text("running"), Text("reason"), Revision), errors)?.CommandOf(caller),
            "comment" => Checked(new CommentBody(Text("text"), Revision), errors)?.CommandOf(caller),
            "retract" => new ApprovalCommand.RetractVote(caller),
            "end-allowance" => new ApprovalCommand.EndAllowance(caller),
            "revoke" => new ApprovalCommand.RevokeDelegation(caller),
            _ => new ApprovalCommand.Remind(caller),
        };
        return command is null ? null : command with { Revision = Revision, Key = KeyOf(command) };
    }

    /// <summary>The desk has one field for both verdicts, so its comment is the reason of a rejection.</summary>
    private RejectBody Rejection => Text("reason") is { } reason ? new(reason, Text("comment"), null, Revision) : new(Text("comment"), null, null, Revision);

    private static TBody? Checked<TBody>(TBody body, ValidationErrors errors)
        where TBody : class, IRequestBody
    {
        body.Check(errors);
        return errors.Any ? null : body;
    }

    /// <summary>The text of a field; null when the field is blank. Line ends become LF, because browsers send CR LF.</summary>
    private string? Text(string field)
    {
        var text = form[field].ToString().ReplaceLineEndings("\n").Trim();
        return text.Length == 0 ? null : text;
    }

    private RawJson? Inputs(Approval approval)
    {
        var inputs = approval.Request.Inputs;
        return VoteForm.Read(approval.Request, inputs, form[InputField.Fixed], input => form[InputField.NameOf(input, inputs)]);
    }

    /// <summary>How many requests the person allows, and for how long. The duration defaults to the policy's limit.</summary>
    private AllowanceBody Allowance(Approval approval)
    {
        var duration = form.ContainsKey("forMs") ? Number("forMs") : approval.Request.Allowance?.ForMs;
        return new AllowanceBody(Number("uses"), duration);
    }

    private int? Number(string field) =>
        int.TryParse(form[field], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Only a comment needs a key, because repeating any other action changes nothing while its effect holds.</summary>
    private IdempotencyKey? KeyOf(ApprovalCommand command) =>
        command is ApprovalCommand.AddComment comment ? new FormKey(form, comment.Caller, "comment", comment.Text).First : null;
}
