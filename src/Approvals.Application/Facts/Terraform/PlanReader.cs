using System.Globalization;
using System.Text.Json;
using Approvals.Application.Facts.Artifacts;

namespace Approvals.Application.Facts.Terraform;

/// <summary>Reads the output of <c>terraform show -json PLAN</c>, in the JSON format that Terraform and OpenTofu publish.</summary>
internal static class PlanReader
{
    private const int MaxNamedInWarning = 200;
    private const int MaxOriginLength = 64;

    /// <summary>Members that describe the input of a plan and not what it does.</summary>
    private static readonly string[] Background = ["variables", "prior_state", "configuration", "planned_values", "relevant_attributes", "checks"];

    private static readonly string[] Lists = ["resource_changes", "resource_drift", "deferred_changes", "action_invocations"];

    private static readonly string[] Flags = ["errored", "complete", "applyable"];

    /// <summary>Members that say which program wrote the plan, and when.</summary>
    private static readonly string[] Origin = ["format_version", "terraform_version", "timestamp"];

    private static readonly string[] Known = [.. Background, .. Lists, .. Flags, .. Origin, "output_changes"];

    public static bool IsPlan(JsonElement value) =>
        value.Member("resource_changes").ValueKind == JsonValueKind.Array
        || value.Member("format_version").HasValue() && (value.Member("planned_values").HasValue() || value.Member("output_changes").HasValue() || value.Member("errored").HasValue());

    /// <returns>Null if any part has an unknown form, because the summary would not account for that part.</returns>
    public static Artifact? Read(JsonElement plan, WorkBudget budget)
    {
        if (!HasKnownForm(plan))
            return null;
        var resources = plan.Member("resource_changes").Items().Select(item => PlannedChange.OfResource(item, budget)).ToList();
        var outputs = plan.Member("output_changes").Members().Select(output => PlannedChange.OfOutput(output.Name, output.Value, budget)).ToList();
        var drift = plan.Member("resource_drift").Items().Select(item => PlannedChange.OfResource(item, budget)).ToList();
        var deferred = plan.Member("deferred_changes").Items().Select(item => PlannedChange.OfResource(item.Member("resource_change"), budget)).ToList();
        if (resources.Concat(outputs).Concat(drift).Concat(deferred).Any(change => change.Action == PlanAction.Unknown))
            return null;

        var changes = resources.Where(change => change.HasEffect).OrderBy(change => !change.IsDangerous).ThenBy(change => change.Action).ToList();
        var changedOutputs = outputs.Where(change => change.HasEffect).ToList();
        var actions = plan.Member("action_invocations").Items().Select(action => JsonBlock($"{action.Member("address").AsString() ?? "An action"} will be invoked", action)).ToList();
        var failedChecks = plan.Member("checks").Items().Where(check => check.Member("status").AsString() is "fail" or "error").Select(check => JsonBlock("Failed check", check)).ToList();
        var others = plan.Members().Where(member => !Known.Contains(member.Name)).Select(member => JsonBlock($"Other plan data: {member.Name}", member.Value)).ToList();
        List<ArtifactBlock> blocks =
        [
            .. changes.Select(change => change.ToBlock(change.Heading) with { IsDangerous = change.IsDangerous }),
            .. actions,
            .. changedOutputs.Select(change => change.ToBlock(change.Heading)),
            .. drift.Select(change => change.ToBlock(change.DriftHeading)),
            .. deferred.Select(change => change.ToBlock($"Deferred to a later plan: {change.Heading}")),
            .. failedChecks,
            .. others,
        ];
        List<string> totals =
        [
            .. TotalsOf(changes),
            .. Counted((actions.Count, "action", " to invoke"), (changedOutputs.Count, "output", " to change"), (drift.Count, "resource", " changed outside Terraform"),
                (deferred.Count, "deferred change", ""), (others.Count, "other section", "")),
        ];
        var warnings = WarningsOf(plan, changes, failedChecks.Count).ToList();
        var doesNothing = warnings.Count == 0 && !plan.Member("applyable").IsTrue();
        if (NotShown(plan, resources.Count - changes.Count, outputs.Count - changedOutputs.Count) is { } note)
            blocks.Add(ArtifactBlock.Verbatim(note) with { Style = BlockStyle.Remark });
        return new Artifact(ArtifactKind.TerraformPlan, blocks) { Summary = totals.Count > 0 ? string.Join(", ", totals) : doesNothing ? "No changes" : null, Warnings = warnings };
    }

    /// <summary>Minor versions of the format only add members.</summary>
    private static bool HasKnownForm(JsonElement plan) =>
        (!plan.Member("format_version").HasValue() || plan.Member("format_version").AsString() is ['0' or '1', '.', ..])
        && Flags.All(name => !plan.Member(name).HasValue() || plan.Member(name).ValueKind is JsonValueKind.True or JsonValueKind.False)
        && Origin.All(name => !plan.Member(name).HasValue() || plan.Member(name).AsString() is { Length: <= MaxOriginLength })
        && Lists.All(name => !plan.Member(name).HasValue() || plan.Member(name).ValueKind == JsonValueKind.Array)
        && (!plan.Member("output_changes").HasValue() || plan.Member("output_changes").ValueKind == JsonValueKind.Object);

    private static IEnumerable<string> TotalsOf(List<PlannedChange> changes) =>
        changes.Where(change => change.Action != PlanAction.None).CountBy(change => change.Action).OrderBy(total => total.Key)
            .Select(total => (Count: total.Value, Verb: total.Key.ToString().ToLowerInvariant()))
            .Concat([(changes.Count(change => change.IsImported), "import"), (changes.Count(change => change.IsMoved), "move")])
            .Where(total => total.Item1 > 0)
            .Select(total => string.Create(CultureInfo.InvariantCulture, $"{total.Item1:N0} to {total.Item2}"));

    private static IEnumerable<string> WarningsOf(JsonElement plan, List<PlannedChange> changes, int failedChecks)
    {
        if (plan.Member("errored").IsTrue())
            yield return "Planning failed, so this plan is incomplete and cannot be applied";
        else if (plan.Member("complete").ValueKind == JsonValueKind.False)
            yield return "This plan is incomplete. Another plan is required after it is applied";
        if (Naming("Destroys", changes.Where(change => change.Action == PlanAction.Destroy)) is { } destroyed)
            yield return destroyed;
        if (Naming("Destroys and re-creates", changes.Where(change => change.Action == PlanAction.Replace)) is { } replaced)
            yield return replaced;
        if (Naming("Allows public access in", changes.Where(change => change.AllowsPublicAccess)) is { } opened)
            yield return opened;
        if (failedChecks > 0)
            yield return $"{Quantity.Of(failedChecks, "check")} failed";
    }

    /// <summary>Names either all of the resources or none, so that a partial list is never taken for the whole.</summary>
    private static string? Naming(string verb, IEnumerable<PlannedChange> changes)
    {
        var addresses = changes.Select(change => change.Address).ToList();
        var names = string.Join(", ", addresses);
        return addresses.Count == 0 ? null : $"{verb} {Quantity.Of(addresses.Count, "resource")}{(names.Length <= MaxNamedInWarning ? $": {names}" : "")}";
    }

    private static string? NotShown(JsonElement plan, int resources, int outputs)
    {
        var sections = Background.Select(name => (Name: name, Values: CountValues(plan.Member(name)))).Where(section => section.Values > 0).ToList();
        var parts = Counted(
            (resources, "unchanged resource", ""),
            (outputs, "unchanged output", ""),
            (sections.Sum(section => section.Values), "value", $" in {string.Join(", ", sections.Select(section => section.Name))}")).ToList();
        return parts.Count == 0 ? null : $"Not shown: {string.Join("; ", parts)}.";
    }

    private static int CountValues(JsonElement value)
    {
        var (count, pending) = (0, new Stack<JsonElement>(value.HasValue() ? [value] : []));
        while (pending.TryPop(out var next))
        {
            count += next.IsContainer() ? 0 : 1;
            foreach (var part in next.Items().Concat(next.Members().Select(member => member.Value)))
                pending.Push(part);
        }

        return count;
    }

    private static IEnumerable<string> Counted(params (int Count, string Noun, string Suffix)[] parts) =>
        parts.Where(part => part.Count > 0).Select(part => Quantity.Of(part.Count, part.Noun) + part.Suffix);

    private static ArtifactBlock JsonBlock(string heading, JsonElement value) => ArtifactBlock.Verbatim(EmbeddedJson.LayOut(value)) with { Heading = heading };
}
