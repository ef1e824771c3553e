using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts.Secrets;

namespace Approvals.Facts.Suggestions;

/// <summary>The only answer to "which values can an approver suggest changing?", for the form and for the API.</summary>
public static class EditableValues
{
    private const string Arguments = "/toolCall/arguments";

    /// <param name="request">A request that is not masked.</param>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static IReadOnlyList<EditableValue> Of(ApprovalRequest request, CancellationToken cancellationToken)
    {
        var masked = new SecretMasker(cancellationToken).Mask(request);
        var shown = masked.Context.Parse();
        var candidates = shown.Member("toolCall").HasValue() ? ArgumentsOf(shown) : ShortValuesOf(masked, shown, cancellationToken);
        var editable = candidates.Where(candidate => IsScalar(candidate.Value) && !HasClientMarker(candidate.Value))
            .DistinctBy(candidate => candidate.Pointer);
        if (masked.Context == request.Context)
            return [.. editable];

        var stored = new JsonIndex(request.Context.Parse());
        return [.. editable.Where(value => stored.Find(value.Pointer) is { } own && JsonElement.DeepEquals(own, value.Value))];
    }

    private static bool IsScalar(JsonElement value) => value.HasValue() && !value.IsContainer();

    /// <summary>The requester would take the marker in a suggested value for the secret.</summary>
    private static bool HasClientMarker(JsonElement value) =>
        value.AsString()?.Contains(CapturedSecrets.MarkerStart, StringComparison.Ordinal) == true;

    private static IEnumerable<EditableValue> ArgumentsOf(JsonElement context)
    {
        var arguments = context.Member("toolCall").Member("arguments");
        return arguments.IsContainer() ? PartsOf(arguments, ContextPlace.Root, Arguments) : [];
    }

    /// <param name="prefix">The pointer of the value from which <paramref name="place"/> counts.</param>
    private static IEnumerable<EditableValue> PartsOf(JsonElement value, ContextPlace place, string prefix)
    {
        if (!value.IsContainer() || !place.MayOpen)
            return [new EditableValue(prefix + place.Pointer, place.Name, value, Field: null)];
        var members = value.Members().SelectMany(member => PartsOf(member.Value, place.Member(member.Name), prefix));
        return members.Concat(value.Items().SelectMany((item, index) => PartsOf(item, place.Item(index), prefix)));
    }

    private static IEnumerable<EditableValue> ShortValuesOf(
        ApprovalRequest masked, JsonElement context, CancellationToken cancellationToken)
    {
        var facts = RequestFacts.OfMasked(masked, cancellationToken);
        var form = new FormLabels(masked.Form);
        foreach (var highlight in facts.Highlights.Where(highlight => highlight.Value is not BriefValue.Known))
        {
            if ((highlight.Pointer ?? highlight.Pair.After) is { } pointer && JsonPointer.Find(context, pointer) is { } value)
                yield return new EditableValue(pointer, highlight.Label, value, form.At(pointer));
        }

        foreach (var fact in facts.Values)
            yield return new EditableValue(fact.Pointer, fact.Name, fact.Value, fact.Field);

        // The page shows a long answer in a form as a block of text.
        var isFromForm = ManualRequests.IsManual(masked);
        foreach (var member in context.Members())
        {
            var place = ContextPlace.Root.Member(member.Name);
            if (isFromForm || form.At(place.Pointer) is not null)
                yield return new EditableValue(place.Pointer, form.NameOf(place.Pointer, place.Name), member.Value, form.At(place.Pointer));
        }
    }
}
