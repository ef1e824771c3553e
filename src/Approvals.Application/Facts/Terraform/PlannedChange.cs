using System.Text.Json;
using Approvals.Application.Facts.Artifacts;
using Approvals.Application.Facts.Diffs;

namespace Approvals.Application.Facts.Terraform;

/// <summary>One resource or output in a plan.</summary>
internal sealed class PlannedChange
{
    private static readonly string[] ResourceMembers =
        ["address", "previous_address", "module_address", "mode", "type", "name", "index", "index_unknown", "provider_name", "deposed", "action_reason", "change"];

    private static readonly string[] ChangeMembers =
        ["actions", "before", "after", "after_unknown", "before_sensitive", "after_sensitive", "replace_paths", "importing", "before_identity", "after_identity", "omitted_attributes"];

    private readonly JsonElement resource;
    private readonly JsonElement change;
    private readonly string?[] actions;
    private readonly WorkBudget budget;

    private PlannedChange(string? address, JsonElement resource, JsonElement change, WorkBudget budget)
    {
        (Address, this.resource, this.change, this.budget) = (address ?? "", resource, change, budget);
        actions = [.. change.Member("actions").Items().Select(action => action.AsString())];
        Action = address is null ? PlanAction.Unknown : actions switch
        {
            ["no-op"] => PlanAction.None,
            ["create"] or ["create", "forget"] or ["forget", "create"] => PlanAction.Create,
            ["read"] => PlanAction.Read,
            ["update"] => PlanAction.Update,
            ["forget"] => PlanAction.Forget,
            ["delete"] => PlanAction.Destroy,
            ["delete", "create"] or ["create", "delete"] => PlanAction.Replace,
            _ => PlanAction.Unknown,
        };
        AllowsPublicAccess = Action is PlanAction.Create or PlanAction.Update or PlanAction.Replace
            && PublicAccess.HasNewRule(resource.Member("type").AsString() ?? Address, change.Member("before"), change.Member("after"), budget);
    }

    public string Address { get; }

    public PlanAction Action { get; }

    public bool AllowsPublicAccess { get; }

    public bool IsImported => change.Member("importing").HasValue();

    public bool IsMoved => PreviousAddress is not null;

    public bool HasEffect => Action != PlanAction.None || IsImported || IsMoved;

    public bool IsDangerous => Action is PlanAction.Destroy or PlanAction.Replace || AllowsPublicAccess;

    public string Heading
    {
        get
        {
            string?[] effects =
            [
                IsImported ? "imported" : null,
                IsMoved ? $"moved from {PreviousAddress}" : null,
                Action switch
                {
                    PlanAction.Destroy => "destroyed",
                    PlanAction.Replace => actions[0] == "delete" ? "destroyed and re-created" : "re-created, then the old one destroyed",
                    PlanAction.Forget => "removed from the state, but not destroyed",
                    PlanAction.Update => "updated",
                    PlanAction.Create => actions.Length == 1 ? "created" : "created, and the old one removed from the state",
                    PlanAction.Read => "read",
                    _ => null,
                },
            ];
            var text = string.Join(" and ", effects.OfType<string>());
            return $"{Subject} will be {(text.Length > 0 ? text : "unchanged")}{(AllowsPublicAccess ? ", allowing public access" : "")}";
        }
    }

    /// <summary>The heading for an entry of <c>resource_drift</c>, which has already happened.</summary>
    public string DriftHeading => $"{Subject} was {(Action == PlanAction.Destroy ? "deleted" : "changed")} outside Terraform{(IsMoved ? $" (previous address {PreviousAddress})" : "")}";

    private string Subject => resource.Member("deposed").AsString() is { Length: > 0 } key ? $"{Address} (deposed object {key})" : Address;

    private string? PreviousAddress => resource.Member("previous_address").AsString() is { } previous && previous != Address ? previous : null;

    public static PlannedChange OfResource(JsonElement resource, WorkBudget budget) => new(resource.Member("address").AsString(), resource, resource.Member("change"), budget);

    public static PlannedChange OfOutput(string name, JsonElement output, WorkBudget budget) =>
        new($"output.{name}", default, output.Member("actions").HasValue() ? output : output.Member("change"), budget);

    public ArtifactBlock ToBlock(string heading)
    {
        var output = new SpanWriter(budget);
        WriteReasons(output);
        var before = ValueNode.Of(change.Member("before"), default, change.Member("before_sensitive"), 0, budget);
        // A forgotten resource keeps its attributes, so they must not look removed.
        var after = Action == PlanAction.Forget ? before : ValueNode.Of(change.Member("after"), change.Member("after_unknown"), change.Member("after_sensitive"), 0, budget);
        new ValueDiff(output, treatsNullAsUnset: true, budget).Write(before, after);
        if (change.Member("omitted_attributes") is { ValueKind: JsonValueKind.Number } omitted && omitted.TryGetInt32(out var count) && count > 0)
            output.WriteLine(SpanKind.Note, $"… {Quantity.Of(count, "attribute")} omitted by the requester");
        return output.ToBlock() with { Heading = heading };
    }

    private void WriteReasons(SpanWriter output)
    {
        if (resource.Member("action_reason").AsString() is { } reason)
            output.WriteLine(SpanKind.Note, $"# reason: {EmbeddedJson.Literal(reason).Trim('"').Replace('_', ' ')}");
        foreach (var path in change.Member("replace_paths").Items())
            output.WriteLine(SpanKind.Note, $"# replacement forced by {string.Join('.', (path.IsContainer() ? path.Items() : [path]).Select(step => EmbeddedJson.Literal(step).Trim('"')))}");
        if (IsImported)
            output.WriteLine(SpanKind.Note, $"# imported from {EmbeddedJson.Literal(change.Member("importing"))}");
        var others = resource.Members().Where(member => !ResourceMembers.Contains(member.Name)).Concat(change.Members().Where(member => !ChangeMembers.Contains(member.Name)));
        foreach (var member in others)
            output.WriteLine(SpanKind.Note, $"# {EmbeddedJson.Literal(member.Name)}: {EmbeddedJson.Literal(member.Value)}");
    }
}
