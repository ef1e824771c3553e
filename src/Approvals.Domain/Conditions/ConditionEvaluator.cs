using System.Runtime.InteropServices;
using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Conditions;

/// <summary>
/// Evaluates conditions against one context. What cannot be judged, such as a value that is missing or of another type, is neither true nor
/// false: it is null here, and the operators of <see cref="Nullable{Boolean}"/> combine it as the three-valued logic of SQL does.
/// </summary>
/// <param name="claims">The claims of the request's workload. If there are none, every comparison of a claim is unknown.</param>
public sealed class ConditionEvaluator(RawJson context, RawJson? claims = null)
{
    /// <summary>Bytes of UTF-8. Many conditions may read the same large value, and the journal keeps what each of them saw.</summary>
    private const int MostRecorded = 1024;

    /// <summary>Limits the work in lists. A comparison takes one step, plus one for every <see cref="BytesPerStep"/> of its path and operand.</summary>
    private const int MaxSteps = 1_000_000;

    private const int BytesPerStep = 16;

    private const int StepsPerRelativeTime = 10;

    private readonly JsonElement root = Canonical(context);
    private readonly Dictionary<RawJson, JsonElement> operands = new(ReferenceEqualityComparer.Instance);
    private Dictionary<Condition, ConditionResult>? claimResults;
    private Dictionary<Condition, ConditionResult>? factResults;
    private Dictionary<Condition, RelativeTime?>? relativeTimes;
    private Dictionary<RawJson, CommandList>? commandLists;
    private Dictionary<string, IReadOnlyList<string[]>?>? commandLines;
    private JsonElement? claimsRoot;
    private int steps;

    /// <summary>All evaluators of one request share this budget.</summary>
    internal MatchBudget Patterns { get; init; } = new();

    /// <summary>If null, conditions work as in version 0.4.0: facts, relative times and the order of dates are unknown.</summary>
    private CreationFacts? Facts { get; init; }

    /// <summary>True if every comparison of a claim is unknown although there are claims.</summary>
    private bool DistrustsClaims { get; init; }

    /// <summary>True if a masked or omitted value has made a comparison unknown.</summary>
    internal bool HasMetMask { get; private set; }

    /// <summary>True if masks are compared like any other text.</summary>
    private bool IgnoresMasks { get; init; }

    /// <summary>An evaluator that takes a request as it was sent, including masked values and the claims of an outsider's run.</summary>
    internal static ConditionEvaluator AsSent(RawJson context, Workload? workload, CreationFacts? facts, MatchBudget patterns) =>
        new(context, workload?.AllClaims ?? workload?.Claims) { Facts = facts, Patterns = patterns, IgnoresMasks = true };

    /// <summary>An evaluator for a request.</summary>
    internal static ConditionEvaluator For(RawJson context, Workload? workload, CreationFacts? facts, MatchBudget patterns) =>
        new(context, workload?.AllClaims ?? workload?.Claims)
        {
            Facts = facts,
            Patterns = patterns,
            DistrustsClaims = workload?.OutsiderEvent is not null,
        };

    /// <inheritdoc cref="Evaluate(Condition)"/>
    public static ConditionEvaluation Evaluate(Condition condition, RawJson context, RawJson? claims = null) =>
        new ConditionEvaluator(context, claims).Evaluate(condition);

    /// <summary>Evaluates a condition in which <see cref="ConditionValidator.FindError"/> finds no error.</summary>
    public ConditionEvaluation Evaluate(Condition condition)
    {
        var findings = new List<ConditionResult>();
        var held = Judge(condition, IgnoresMasks ? new ContextValue(root) : ContextValue.WithMasks(root), findings);
        return new ConditionEvaluation(held is true, findings, held is null);
    }

    /// <summary>Evaluates every part, because the record must contain every leaf and not only those that determined the result.</summary>
    private bool? Judge(Condition condition, ContextValue scope, List<ConditionResult> findings) => condition switch
    {
        { All: { } all } => all.Select(part => Judge(part, scope, findings)).Aggregate((bool?)true, (held, next) => held & next),
        { Any: { } any } => AnyOf(any.Select(part => Judge(part, scope, findings))),
        { Not: { } not } => !Judge(not, scope, findings),
        { Where: not null } => Record(ForEachEntry(condition, scope), findings),
        { Claim: not null } => Record(ClaimResult(condition), findings),
        { Fact: not null } => Record(FactResult(condition), findings),
        _ => Record(Leaf(condition, scope), findings),
    };

    private static bool? Record(ConditionResult result, List<ConditionResult> findings)
    {
        findings.Add(result);
        return result.Unknown ? null : result.Held;
    }

    private static bool? AnyOf(IEnumerable<bool?> parts) => parts.Aggregate((bool?)false, (held, next) => held | next);

    /// <summary>Evaluates <c>some</c> or <c>every</c>. Only one entry is recorded, so that the record does not grow with the list.</summary>
    private ConditionResult ForEachEntry(Condition condition, ContextValue scope)
    {
        // One true entry decides "some", and one false entry decides "every".
        var decisive = condition.Some is not null;
        var path = condition.Some ?? condition.Every!;
        var result = new ConditionResult(path, decisive ? "some" : "every", null, null) { Held = !decisive };
        var unknown = result with { Held = false, Unknown = true };
        steps += 1 + path.Length / BytesPerStep;
        var found = scope.Find(path);
        if (found.Element is not { ValueKind: JsonValueKind.Array } list)
            return unknown with { Masked = found.HidesData() };
        foreach (var (index, entry) in list.EnumerateArray().Index())
        {
            if (steps > MaxSteps)
                return unknown;
            var ofEntry = new List<ConditionResult>();
            var held = Judge(condition.Where!, found.Child(entry), ofEntry);
            if (held == decisive)
                return result with { Held = decisive, Unknown = false, Entry = index, Findings = ofEntry };
            if (held is null && !result.Unknown)
                result = unknown with { Entry = index, Findings = ofEntry };
        }

        return result;
    }

    /// <summary>A claim is the same for all entries of a list, so it is compared once. Otherwise each entry could scan 8 KiB.</summary>
    private ConditionResult ClaimResult(Condition condition)
    {
        steps++;
        claimResults ??= new(ReferenceEqualityComparer.Instance);
        if (claimResults.TryGetValue(condition, out var known))
            return known;
        var result = claims is null || DistrustsClaims
            ? new ConditionResult(null, condition.Op!, condition.Value, null) { Held = false, Unknown = true, Untrusted = DistrustsClaims }
            : Leaf(condition, new ContextValue(claimsRoot ??= Canonical(claims)));
        var recorded = Workload.IsPrivate(condition.Claim!) ? null : result.Actual;
        return claimResults[condition] = result with { Claim = condition.Claim, Actual = recorded };
    }

    /// <summary>Like a claim, a fact is compared once for all entries of a list.</summary>
    private ConditionResult FactResult(Condition condition)
    {
        steps++;
        factResults ??= new(ReferenceEqualityComparer.Instance);
        if (factResults.TryGetValue(condition, out var known))
            return known;
        var actual = Facts?.ValueOf(condition.Fact!);
        var held = actual is null ? null : TestFact(condition, actual.Parse());
        var recorded = actual?.Size > MostRecorded ? null : actual;
        return factResults[condition] = new ConditionResult(null, condition.Op!, condition.Value, recorded)
        {
            Fact = condition.Fact,
            Held = held is true,
            Unknown = held is null,
        };
    }

    private bool? TestFact(Condition leaf, JsonElement actual)
    {
        if (!FactOperands.ComparesPrincipals(leaf))
            return Test(leaf, actual, Resolve(leaf, actual));
        var initiator = Facts!.Initiator!;
        if (leaf.Fact == FactPointers.InitiatorGroups)
            return initiator.IsIn(FactOperands.PrincipalsIn(leaf).Single());
        var isListed = FactOperands.PrincipalsIn(leaf).Any(initiator.HasName);
        return leaf.Op == "ne" ? !isListed : isListed;
    }

    /// <returns>Null unless the operand is a relative time, and the time is known.</returns>
    private RawJson? Resolve(Condition leaf, JsonElement? actual)
    {
        if (Facts is null)
            return null;
        relativeTimes ??= new(ReferenceEqualityComparer.Instance);
        if (!relativeTimes.TryGetValue(leaf, out var relative))
            relative = relativeTimes[leaf] = RelativeTime.Of(leaf);
        if (relative is null)
            return null;
        steps += StepsPerRelativeTime;
        return Facts.Resolve(relative, actual);
    }

    private ConditionResult Leaf(Condition condition, ContextValue scope)
    {
        var pointer = condition.Claim ?? condition.Path!;
        steps += 1 + (pointer.Length + (condition.Value?.Text.Length ?? 0)) / BytesPerStep;
        var found = scope.Find(pointer);
        var actual = found.Element;
        var isMasked = condition.Op == "exists" ? found.IsHidden || (actual is null && found.HidesData()) : found.HidesData();
        HasMetMask |= isMasked;
        var resolved = Resolve(condition, actual);
        var held = isMasked ? null : Test(condition, actual, resolved);
        var recorded = actual is { } seen && JsonMarshal.GetRawUtf8Value(seen).Length <= MostRecorded ? new RawJson(seen.GetRawText()) : null;
        return new ConditionResult(condition.Path, condition.Op!, condition.Value, recorded)
        {
            Held = held is true,
            Unknown = held is null,
            Masked = isMasked,
            Resolved = resolved,
        };
    }

    private bool? Test(Condition leaf, JsonElement? actual, RawJson? resolved)
    {
        if (leaf.Op == "exists")
            return actual is not null;
        if (actual is not { } value || leaf.Value is not { } operand)
            return null;
        return leaf.Op == "runsOnly" ? RunsOnly(value, operand) : Compare(leaf.Op!, value, resolved?.Parse() ?? OperandOf(operand));
    }

    /// <summary>Splits each value once, because many conditions can read the same long script.</summary>
    private bool? RunsOnly(JsonElement actual, RawJson operand)
    {
        commandLists ??= new(ReferenceEqualityComparer.Instance);
        commandLines ??= new(StringComparer.Ordinal);
        if (!commandLists.TryGetValue(operand, out var allowed))
            allowed = commandLists[operand] = new CommandList(OperandOf(operand));
        var json = actual.GetRawText();
        if (!commandLines.TryGetValue(json, out var commands))
            commands = commandLines[json] = CommandList.CommandsIn(actual);
        if (commands is null)
            return null;
        foreach (var command in commands)
        {
            if (steps > MaxSteps)
                return null;
            if (!allowed.Allows(command, ref steps))
                return false;
        }

        return true;
    }

    private JsonElement OperandOf(RawJson operand) => operands.TryGetValue(operand, out var known) ? known : operands[operand] = Canonical(operand);

    /// <summary>
    /// The value whose hash a receipt names. We compare only such values, because otherwise two contexts with the same hash could be decided differently:
    /// a cost of 99.99999999999999999999 has the hash of a cost of 100.
    /// </summary>
    private static JsonElement Canonical(RawJson json) => JsonElement.Parse(CanonicalJson.Write(json.Parse()));

    private bool? Compare(string op, JsonElement actual, JsonElement value) => (op, actual.ValueKind, value.ValueKind) switch
    {
        ("eq", _, _) => Same(actual, value),
        ("ne", _, _) => !Same(actual, value),
        ("lt", _, _) => Order(actual, value) is { } order ? order < 0 : null,
        ("le", _, _) => Order(actual, value) is { } order ? order <= 0 : null,
        ("gt", _, _) => Order(actual, value) is { } order ? order > 0 : null,
        ("ge", _, _) => Order(actual, value) is { } order ? order >= 0 : null,
        ("in", _, JsonValueKind.Array) => AnyOf(value.EnumerateArray().Select(item => Same(actual, item))),
        ("contains", JsonValueKind.Array, _) => AnyOf(actual.EnumerateArray().Select(item => Same(item, value))),
        ("contains", JsonValueKind.String, JsonValueKind.String) => actual.GetString()!.Contains(value.GetString()!, StringComparison.Ordinal),
        ("startsWith", JsonValueKind.String, JsonValueKind.String) => actual.GetString()!.StartsWith(value.GetString()!, StringComparison.Ordinal),
        ("matches", JsonValueKind.String, JsonValueKind.String) => Patterns.IsMatch(value.GetString()!, actual.GetString()!),
        _ => null,
    };

    /// <summary>Numbers are the same if all their digits are, whatever way they are written. Null for values of different types.</summary>
    private static bool? Same(JsonElement left, JsonElement right) => TypeOf(left) == TypeOf(right) ? JsonElement.DeepEquals(left, right) : null;

    private static JsonValueKind TypeOf(JsonElement value) => value.ValueKind == JsonValueKind.False ? JsonValueKind.True : value.ValueKind;

    /// <summary>Orders numbers, timestamps and dates. Other strings have no order, because "20000" would precede "3000".</summary>
    private int? Order(JsonElement left, JsonElement right) => (left.ValueKind, right.ValueKind) switch
    {
        (JsonValueKind.Number, JsonValueKind.Number) => OrderOfNumbers(left, right),
        (JsonValueKind.String, JsonValueKind.String) => OrderOfTimes(left.GetString()!, right.GetString()!),
        _ => null,
    };

    private int? OrderOfTimes(string left, string right) =>
        Rfc3339Time.Compare(left, right) ?? (Facts is null ? null : CalendarDate.Compare(left, right));

    /// <summary>Compares as double, and then by all digits, because different large integers may be the same double.</summary>
    private static int OrderOfNumbers(JsonElement left, JsonElement right)
    {
        var value = left.GetDouble();
        var order = value.CompareTo(right.GetDouble());
        if (order != 0)
            return order;
        var (a, b) = (CanonicalJson.Decompose(left.GetRawText()), CanonicalJson.Decompose(right.GetRawText()));
        order = a.Exponent == b.Exponent ? string.CompareOrdinal(a.Digits, b.Digits) : a.Exponent.CompareTo(b.Exponent);
        return value < 0 ? -order : order;
    }
}
