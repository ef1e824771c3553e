using System.Text.Json.Nodes;
using Approvals.Cli.Output;

namespace Approvals.Cli.Terraform;

/// <summary>The changes of a plan without its sensitive values, in the published JSON format. Unrecognized top-level members are kept.</summary>
internal sealed class ReducedPlan
{
    /// <summary>The API accepts 32 levels of JSON. The request, its context and the responses that contain them need the others.</summary>
    private const int MaxDepth = 28;

    private readonly List<ReducedResource> resources = [];
    private readonly ConfiguredAttributes configured;
    private readonly ChangeMask mask;

    /// <param name="plan">A plan from <see cref="PlanFile"/>. Missing sensitivity marks are added to it.</param>
    public ReducedPlan(JsonObject plan)
    {
        MarkSensitiveOutputs(plan);
        configured = new ConfiguredAttributes(plan);
        mask = new ChangeMask(new SecretFinder(PlanSecrets.Of(plan)));
        foreach (var (name, value) in plan.Where(member => member.Value is not null))
        {
            Json.SetOrRemove(name, name switch
            {
                "variables" or "prior_state" or "configuration" or "planned_values" or "relevant_attributes" => null,
                "format_version" or "terraform_version" or "timestamp" => value!.DeepClone(),
                "resource_changes" or "resource_drift" => new JsonArray([.. value.Items().Where(HasEffect).Select(Resource)]),
                "deferred_changes" => new JsonArray([.. value.Items().Select(Deferred)]),
                "output_changes" => new JsonObject(value.Members().Where(output => !IsNoOp(output.Value)).Select(output => KeyValuePair.Create<string, JsonNode?>(output.Key, Output(output.Value)))),
                "action_invocations" => new JsonArray([.. value.Items().Select(Invocation)]),
                "checks" => value.Items().All(Passes) ? null : new JsonArray([.. value.Items().Where(check => !Passes(check)).Select(Check)]),
                _ => mask.CopyUnrecognized(value),
            });
        }

        // Readers recognize a plan by this member, and Terraform leaves it out if the plan has no resources.
        Json["resource_changes"] ??= new JsonArray();
        FlattenDeepValues(Json, 1);
    }

    public JsonObject Json { get; } = [];

    /// <summary>Changed, drifted and deferred resources.</summary>
    public IReadOnlyList<ReducedResource> Resources => resources;

    public int OmittedAttributes => resources.Sum(resource => resource.OmittedAttributes);

    public void Omit(Omission step) => resources.ForEach(resource => resource.Omit(step, configured));

    /// <summary>Plans of format 0.1 do not mark the change of a sensitive output, only the output itself.</summary>
    private static void MarkSensitiveOutputs(JsonObject plan)
    {
        foreach (var (name, change) in plan["output_changes"].Members())
        {
            if (IsSensitive(plan["prior_state"].Member("values"), name))
                change!["before_sensitive"] = true;
            if (IsSensitive(plan["planned_values"], name) || IsSensitive(plan["configuration"].Member("root_module"), name))
                change!["after_sensitive"] = true;
        }

        static bool IsSensitive(JsonNode? parent, string name) => parent.Member("outputs").Member(name).Member("sensitive").IsTrue();
    }

    /// <summary>Replaces values that are nested too deeply for the API, such as some firewall rules, with their JSON text.</summary>
    private static void FlattenDeepValues(JsonNode parent, int depth)
    {
        foreach (var child in parent.Children().Where(child => child is JsonObject or JsonArray).ToList())
        {
            if (depth < MaxDepth)
                FlattenDeepValues(child!, depth + 1);
            else
                child!.ReplaceWith(JsonValue.Create(JsonText.Of(child)));
        }
    }

    private static bool IsNoOp(JsonNode? change) => change.Member("actions") is JsonArray and [{ } action] && action.ToString() == "no-op";

    private static bool HasEffect(JsonNode? resource) =>
        !IsNoOp(resource.Member("change")) || resource.Member("change").Member("importing") is not null || resource.Member("previous_address") is not null;

    private static bool Passes(JsonNode? check) => check.Member("status")?.ToString() == "pass";

    private JsonNode Resource(JsonNode? original)
    {
        resources.Add(new ReducedResource(original, mask));
        return resources[^1].Json;
    }

    private JsonNode Deferred(JsonNode? original)
    {
        var deferred = original.Only("reason");
        deferred["resource_change"] = Resource(original.Member("resource_change"));
        return deferred;
    }

    private JsonObject Output(JsonNode? original)
    {
        var change = original.Only("actions", "before", "after", "after_unknown", "before_sensitive", "after_sensitive");
        mask.Apply(change);
        return change;
    }

    private JsonNode Invocation(JsonNode? original)
    {
        var invocation = original!.DeepClone().AsObject();
        mask.ApplyToAction(invocation);
        return invocation;
    }

    private JsonNode Check(JsonNode? original)
    {
        var check = original!.DeepClone();
        (check["instances"] as JsonArray)?.RemoveAll(Passes);
        foreach (var instance in check["instances"].Items().OfType<JsonObject>())
            instance.SetOrRemove("problems", mask.CopyUnrecognized(instance["problems"]));
        return check;
    }
}
