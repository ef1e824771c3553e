using System.Globalization;
using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Context;

/// <summary>
/// A context as a flat list of facts for people. All pages and messages use this list. Values are compared in canonical JSON form, as for the hash of
/// a context, and before any text is shortened.
/// </summary>
public sealed record ContextFacts
{
    /// <summary>A value at this depth is not split further. It is one fact whose value is JSON.</summary>
    public const int MaxDepth = 8;

    /// <summary>
    /// In characters. A value with a longer pointer is not split further either, because every fact contains its whole name: a long name and many
    /// members would fill the memory.
    /// </summary>
    public const int MaxOpenedPointer = 250;

    private ContextFacts(IReadOnlyList<Fact> all, int changed, ContextChange since)
    {
        All = FactName.TellApart(all);
        Changed = changed;
        Since = since;
    }

    /// <summary>First what changed or is new, then what was removed, then the rest, each in the order of its context.</summary>
    public IReadOnlyList<Fact> All { get; private init; }

    /// <summary>
    /// How many facts, from the beginning of <see cref="All"/>, are changed, added or removed. 0 if the contexts are equal or were not compared.
    /// </summary>
    public int Changed { get; }

    /// <summary>What is known about the changes since the earlier context.</summary>
    public ContextChange Since { get; private init; }

    /// <summary>
    /// The text below the first facts if the others are not shown: how many there are, and how many of them changed. Null if all are shown.
    /// </summary>
    /// <param name="shown">How many facts are shown.</param>
    public string? More(int shown)
    {
        var rest = All.Count - shown;
        if (rest <= 0)
            return null;
        var changed = Math.Max(0, Changed - shown);
        var text = string.Create(CultureInfo.InvariantCulture, $"and {rest:N0} more");
        return Since switch
        {
            ContextChange.Changed when changed == 0 => text + ", none of them changed",
            ContextChange.Changed when changed == rest && rest > 1 => text + ", all of them changed",
            ContextChange.Changed => text + string.Create(CultureInfo.InvariantCulture, $", {changed:N0} of them changed"),
            _ => text,
        };
    }

    /// <summary>The context of an approval, compared with that of an earlier one, which was not erased, if there is one.</summary>
    public static ContextFacts Of(Approval approval, Approval? before) =>
        Compare(approval, before).WithForm(approval.Request.Form, before?.Request.Form);

    /// <summary>Gives the values of a form their labels and formats.</summary>
    /// <param name="earlierForm">The form of the request that the context was compared with.</param>
    public ContextFacts WithForm(IReadOnlyList<FieldFormat>? form, IReadOnlyList<FieldFormat>? earlierForm = null)
    {
        if (form is null && earlierForm is null)
            return this;
        var labels = new FormLabels(form);
        var earlier = new FormLabels(earlierForm);
        return this with { All = [.. All.Select(fact => labels.Apply(fact, earlier))] };
    }

    private static ContextFacts Compare(Approval approval, Approval? before)
    {
        var context = approval.Request.Context;
        if (before is null)
            return Of(context);
        if (approval.Request.ContextHash == before.Request.ContextHash)
            return Of(context) with { Since = ContextChange.Unchanged };
        // Of an erased context only the hash is left, so we know only that the contexts are different.
        if (approval is Approval.Decided { Erased: true })
            return Of(context) with { Since = ContextChange.Unknown };
        return Of(context, before.Request.Context) with { Since = ContextChange.Changed };
    }

    /// <summary>A context without a comparison: one fact for each value.</summary>
    public static ContextFacts Of(RawJson context)
    {
        var facts = new List<Fact>();
        Add(facts, ContextPlace.Root, context.Parse());
        return new ContextFacts(facts, 0, ContextChange.Nothing);
    }

    /// <summary>
    /// A context compared with an earlier one. Objects are compared member by member, and lists that contain objects or lists are compared entry by
    /// entry. A part that only one context has is one fact, however large it is.
    /// </summary>
    public static ContextFacts Of(RawJson context, RawJson before)
    {
        var (same, changed, removed) = (new List<Fact>(), new List<Fact>(), new List<Fact>());
        new Walk(same, changed, removed).Compare(ContextPlace.Root, context.Parse(), before.Parse());
        var count = changed.Count + removed.Count;
        return new ContextFacts([.. changed, .. removed, .. same], count, count == 0 ? ContextChange.Unchanged : ContextChange.Changed);
    }

    private static void Add(List<Fact> facts, ContextPlace place, JsonElement value)
    {
        if (!IsSplit(place, value))
        {
            // An empty context has no facts, but an empty object inside a context is a value.
            if (place.Depth > 0)
                facts.Add(new Fact(place.Pointer, place.Name, FactChange.None) { Now = value });
            return;
        }

        if (value.ValueKind == JsonValueKind.Object)
        {
            foreach (var member in value.EnumerateObject())
                Add(facts, place.Member(member.Name), member.Value);
            return;
        }

        var at = 0;
        foreach (var item in value.EnumerateArray())
            Add(facts, place.Item(at++), item);
    }

    /// <summary>True if the parts of a value are facts of their own.</summary>
    private static bool IsSplit(ContextPlace place, JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => place.MayOpen && value.EnumerateObject().MoveNext(),
        JsonValueKind.Array => place.MayOpen && IsNested(value),
        _ => false,
    };

    private static bool IsNested(JsonElement list)
    {
        foreach (var item in list.EnumerateArray())
        {
            if (item.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
                return true;
        }

        return false;
    }

    private sealed class Walk(List<Fact> same, List<Fact> changed, List<Fact> removed)
    {
        public void Compare(ContextPlace place, JsonElement now, JsonElement before)
        {
            if (place.MayOpen && (now.ValueKind, before.ValueKind) is (JsonValueKind.Object, JsonValueKind.Object))
                CompareMembers(place, now, before);
            else if (place.MayOpen && (now.ValueKind, before.ValueKind) is (JsonValueKind.Array, JsonValueKind.Array) && IsNested(now) && IsNested(before))
                CompareItems(place, now, before);
            else if (AreEqual(now, before))
                Add(same, place, now);
            else
                changed.Add(new Fact(place.Pointer, place.Name, FactChange.Changed) { Now = now, Before = before });
        }

        private void CompareMembers(ContextPlace place, JsonElement now, JsonElement before)
        {
            var former = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
            foreach (var member in before.EnumerateObject())
                former[member.Name] = member.Value;
            var isEmpty = former.Count == 0;
            foreach (var member in now.EnumerateObject())
            {
                isEmpty = false;
                if (former.Remove(member.Name, out var value))
                    Compare(place.Member(member.Name), member.Value, value);
                else
                    Append(changed, place.Member(member.Name), member.Value, null);
            }

            if (isEmpty)
                Add(same, place, now);
            foreach (var member in before.EnumerateObject().Where(member => former.ContainsKey(member.Name)))
                Append(removed, place.Member(member.Name), null, member.Value);
        }

        private void CompareItems(ContextPlace place, JsonElement now, JsonElement before)
        {
            var (count, formerCount) = (now.GetArrayLength(), before.GetArrayLength());
            using var items = now.EnumerateArray().GetEnumerator();
            using var former = before.EnumerateArray().GetEnumerator();
            for (var i = 0; i < Math.Max(count, formerCount); i++)
            {
                var at = place.Item(i);
                var (isThere, wasThere) = (items.MoveNext(), former.MoveNext());
                if (isThere && wasThere)
                    Compare(at, items.Current, former.Current);
                else if (isThere)
                    Append(changed, at, items.Current, null);
                else
                    Append(removed, at, null, former.Current);
            }
        }

        private static void Append(List<Fact> facts, ContextPlace place, JsonElement? now, JsonElement? before) =>
            facts.Add(new Fact(place.Pointer, place.Name, now is null ? FactChange.Removed : FactChange.Added) { Now = now, Before = before });

        private static bool AreEqual(JsonElement left, JsonElement right) =>
            left.ValueKind == right.ValueKind && left.ValueKind switch
            {
                JsonValueKind.String => left.ValueEquals(right.GetString()),
                JsonValueKind.Null or JsonValueKind.True or JsonValueKind.False => true,
                _ => CanonicalJson.Write(left) == CanonicalJson.Write(right),
            };
    }
}
