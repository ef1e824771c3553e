using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reference;

/// <summary>Generates the tables in <c>docs/reference/requests.md</c> from the types that a create call is read into. A field or operator without a description fails.</summary>
[Trait("Tier", "Lint")]
public sealed class RequestsReferenceTests
{
    private static readonly (string Name, string Text)[] RequestFields =
    [
        ("title", "A one-line summary of what needs approval."),
        ("description", "Details for approvers, in Markdown."),
        ("context", "The data that is being approved, as any JSON object. Its hash is returned as `contextHash`."),
        ("highlights", "The context values to show first. See [Highlights](#highlights)."),
        ("link", "The `http` or `https` URL of the run that created the request."),
        ("workflowId", "The workflow that the request belongs to."),
        ("jobId", "The job within the workflow."),
        ("tags", "String keys and values to search and filter by."),
        ("priority", $"One of {ValuesOf<Priority>()}. Defaults to `normal`."),
        ("policy",
            "The [named policy](../rules/policies.md) to apply. If only one policy lists the requester, that policy is the default."),
        ("initiator", "The user on whose behalf a service creates the request, as `user:NAME`. Like the requester, the initiator cannot vote."),
        ("alsoStartedBy", "Up to 10 more `user:NAME` values for people who started the run. They cannot vote, and gain no access."),
        ("execution", "Set by [workflows](../integrate/client.md#what-an-approval-covers): up to 100 each of `commands` (`jobId` and "
            + "`command`), `changedFiles` and `interruptedJobs`, and the number of `moreChangedFiles`. The last three cause warnings. "
            + "With changed files, `contextHasOutputs: true` turns off auto-approval and allowances."),
        ("concurrency", "What the action changes, such as `shop-production`. Requests with the same value "
            + "[start in order](../integrate/integrations.md#deploy-in-order). One that `autoReject` rejects replaces no other."),
        ("approvers", "The users, groups and services that can vote, such as `group:security`. Defaults to any user with the approver role."),
        ("requireMinApprovers", "The quorum: how many of `approvers` must approve. Defaults to 1."),
        ("requireMinRejections", "How many rejections it takes to reject the request. Defaults to 1."),
        ("stages", "Sequential approval steps. Cannot be combined with `approvers` or `requireMinApprovers`. See [Stages and rules](#stages-and-rules)."),
        ("allowSelfApproval", "Allows the requester and the initiator to vote. Defaults to `false`."),
        ("requireComment", "Requires a comment or reason with every vote. Defaults to `false`."),
        ("inputs", "Fields that approvers fill in when they approve. See [Inputs](#inputs)."),
        ("autoApprove", "A condition that approves the request without votes. See [Auto-approval conditions](#auto-approval-conditions)."),
        ("autoReject", "Rules that reject the request without votes. See [Reject by rule](../rules/routing.md#reject-by-rule)."),
        ("timeoutMs", "The time until the deadline. If omitted or `0`, `Approvals:DefaultTimeout` applies. `null` means no deadline."),
        ("timeoutAction", $"The action at the deadline: one of {ValuesOf<TimeoutAction>()}. Defaults to `Approvals:DefaultTimeoutAction`."),
        ("escalation", "Additional approvers who join later. See [Timeouts and escalation](#timeouts-and-escalation)."),
        ("remindBeforeMs", "The times before the deadline at which to send reminders."),
        ("waitsForMs", "How long the client waits. After this time the request is rejected, regardless of the policy and `timeoutAction`."),
        ("notBefore", "The [start time](../rules/policies.md#start-times): a timestamp with an offset, at most a year ahead."),
        ("validForMs", "How long the approval stays valid after the decision, or after `notBefore` if that is set. "
            + "By default, it does not expire."),
        ("allowance", "The allowance that approvers can grant. Only a [named policy](../rules/policies.md) can offer one."),
        ("notifyUsers", "Email addresses to notify in addition to the approvers."),
        ("notifyChannels", $"The notification channels: any of {ReferencePage.CodeList(ChannelNames.All)}. Defaults to `Channels:Default`."),
        ("callback", "The name of a configured [webhook endpoint](../integrate/webhooks.md) to notify."),
    ];

    private static readonly (string Name, string Text)[] Operators =
    [
        ("eq", "The value equals `value`. Arrays and objects are compared as a whole."),
        ("ne", "The value has the same type as `value` but does not equal it."),
        ("lt", "The number, date or timestamp is less than `value`."),
        ("le", "The number, date or timestamp is less than or equal to `value`."),
        ("gt", "The number, date or timestamp is greater than `value`."),
        ("ge", "The number, date or timestamp is greater than or equal to `value`."),
        ("in", "The value equals an element of the array `value`."),
        ("contains", "The string contains `value`, or the array has an element that equals `value`."),
        ("startsWith", "The string starts with `value`."),
        ("matches", "The [regular expression](#regular-expressions) `value` matches any part of the string."),
        ("exists", "The path has a value, even if that value is `null`."),
        ("runsOnly", "Every command in the shell line starts with one of the [listed commands](#allow-a-list-of-commands)."),
    ];

    [Fact]
    public void Page_is_up_to_date()
    {
        Operators.Select(entry => entry.Name).ShouldBe(ConditionValidator.Operators, ignoreOrder: true);
        ReferencePage.Verify(
            "reference/requests.md",
            ("request", Table<CreateApprovalRequest>(RequestFields)),
            ("stage", Table<StageSpec>(
                ("name", "The name that approvers see."),
                ("rules", "The rules that must all be met to complete the stage. Required without `anyOf`."),
                ("when", "A condition. If it is false, the stage [does not apply](../rules/routing.md#conditional-stages)."),
                ("mandatory", "If true, [only the stage's own approvers](../rules/routing.md#mandatory-stages) can complete it."),
                ("anyOf", "Policies only. [Sets of rules](../rules/routing.md#alternatives), of which one completes the stage."),
                ("shareVotes", "Policies only. If true, an approval counts toward every rule that names the voter."),
                ("timeoutMs", "Policies only. Restarts the deadline when the stage opens."))),
            ("rule", Table<RuleSpec>(
                ("from", "The users, groups and services that can vote. Defaults to any user with the approver role."),
                ("min", "The number of approvals required. Defaults to 1."),
                ("when", "Policies only. If this condition is false, the rule does not apply."),
                ("fallback", "Policies only. [Replaces](../rules/routing.md#fallback-approvers) `from` if too few of them can vote."))),
            ("escalation", Table<EscalationSpec>(
                ("to", "The users, groups and services that join the current and later stages that are not mandatory."),
                ("afterMs", "The latest time at which they join, measured from the creation of the request."))),
            ("highlight", Table<HighlightSpec>(
                ("path", "A JSON Pointer to the value in the context."),
                ("before", "A JSON Pointer to the old value of a change. Use it with `after` instead of `path`."),
                ("after", "A JSON Pointer to the new value of a change."),
                ("label", "The label to show. Defaults to the value's name in the context."),
                ("kind", "How to format the value. Defaults to `text`."),
                ("currency", "The currency of a `money` value, such as `USD`."))),
            ("input", Table<InputSpec>(
                ("name", "The unique key of the value in `decision.inputs`."),
                ("label", "The label on the form."),
                ("type", "One of `string`, `number`, `boolean`, `choice`. Defaults to `string`. "
                    + "A [request form](../rules/policies.md#request-forms) also has `money`, `date` and `link`."),
                ("pattern", "A regular expression that a `string` value must match."),
                ("choices", "The allowed values of a `choice`."),
                ("required", "Whether approvers must provide a value. Defaults to `false`."),
                ("default", "The value that prefills the form, written as a string, such as `\"12.5\"` or `\"true\"`. It must be valid for the input."),
                ("currency", "The currency of a `money` field, such as `EUR`."))),
            ("condition", Table<Condition>(
                ("path", "A JSON Pointer to a value in the context."),
                ("claim", "A JSON Pointer to a [verified claim](../rules/routing.md#conditions-on-claims) of the workload token. "
                    + "Use it instead of `path`."),
                ("fact", "A [fact](#facts) that the server knows, such as `/time/hour`. Use it instead of `path`."),
                ("op", "The operator that compares the value at `path`, `claim` or `fact` with `value`."),
                ("value", "The value to compare with."),
                ("all", "True if all of these conditions are true, and false if any is false."),
                ("any", "True if any of these conditions is true, and false if all are false."),
                ("not", "True if this condition is false, and false if it is true."),
                ("some", "A JSON Pointer to a list. True if `where` is true for any entry. False for an empty list."),
                ("every", "A JSON Pointer to a list. True if `where` is true for all entries, and for an empty list."),
                ("where", "The condition for each list entry. Its paths are relative to the entry, but its claims are not."))),
            ("operators", ReferencePage.Table(["Operator", "True when"], Operators.Select(entry => new[] { $"`{entry.Name}`", entry.Text }))));
    }

    private static string Table<T>(params (string Name, string Text)[] fields)
    {
        var properties = typeof(T).GetProperties().ToDictionary(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name), StringComparer.Ordinal);
        fields.Select(field => field.Name).ShouldBe(properties.Keys, ignoreOrder: true, $"describe every field of {typeof(T).Name}");
        return ReferencePage.Table(["Field", "Type", "Description"], fields.Select(field => RowOf(field.Name, properties[field.Name], field.Text)));
    }

    private static string[] RowOf(string name, PropertyInfo property, string text)
    {
        var type = property.DeclaringType == typeof(Condition) && property.PropertyType == typeof(RawJson) ? "any" : TypeOf(property.PropertyType);
        return [$"`{name}`", type, property.IsDefined(typeof(RequiredAttribute)) ? $"**Required.** {text}" : text];
    }

    private static string TypeOf(Type type) => (Nullable.GetUnderlyingType(type) ?? type) switch
    {
        var text when text == typeof(string) => "string",
        var flag when flag == typeof(bool) => "boolean",
        var number when number == typeof(int) || number == typeof(long) || number == typeof(TimeoutSpec) => "integer",
        { GenericTypeArguments: [{ GenericTypeArguments: [var element] }] } => $"array of arrays of {TypeOf(element)}s",
        { GenericTypeArguments: [var element] } => $"array of {TypeOf(element)}s",
        _ => "object",
    };

    private static string ValuesOf<T>()
        where T : struct, Enum =>
        ReferencePage.CodeList(Enum.GetNames<T>().Select(JsonNamingPolicy.CamelCase.ConvertName));
}
