using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Requests;

namespace Approvals.Web.PolicyEditor;

/// <summary>The buttons that add, update or remove an example of a draft.</summary>
internal static class ExampleEdit
{
    public const string Keep = "keep-example";

    public const string Accept = "accept-example";

    public const string Remove = "remove-example";

    /// <returns>Null if the action is not one of these buttons.</returns>
    public static PolicyDocument? Of(PolicyDocument draft, string action, IFormCollection form, RequestDefaults defaults)
    {
        var examples = draft.Examples?.ToList() ?? [];
        if (action == Keep && PolicyJson.ReadPart<ExampleSpec>(form.Typed("try-example")) is { } offered)
            examples.Add(offered with { Name = TypedValues.NullIfEmpty(form.Typed("try-name")) ?? $"Example {examples.Count + 1}" });
        else if (action.Split(':') is [Remove, var number] && TypedValues.Index(number) is { } index && index < examples.Count)
            examples.RemoveAt(index);
        else if (action.Split(':') is [Accept, var place] && TypedValues.Index(place) is { } at && at < examples.Count)
            examples[at] = WithCurrentResult(examples[at], draft, defaults);
        else
            return null;
        return draft with { Examples = examples.Count > 0 ? examples : null };
    }

    private static ExampleSpec? WithCurrentResult(ExampleSpec? example, PolicyDocument draft, RequestDefaults defaults) =>
        example is not null && PolicyValidator.Validate(draft, defaults) is ({ } valid, _)
            ? example with { Expect = ExampleRunner.ResultOf(valid, example, defaults) }
            : example;
}
