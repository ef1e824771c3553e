using System.Text.Json.Nodes;
using Approvals.Common.Json;
using Approvals.Common.Terraform;

namespace Approvals.Cli.Terraform;

/// <summary>
/// One resource change of a reduced plan, in the published JSON format plus the members that docs/reference/command-line.md lists.
/// </summary>
internal sealed class ReducedResource
{
    private const string OmittedKey = PlanFormat.OmittedAttributes;

    private static readonly string[] Trees = ["before", "after", .. PlanFormat.Marks];

    /// <summary>Providers copy the second attribute into the first and add their default tags or labels.</summary>
    private static readonly Dictionary<string, string> Copies = new() { ["tags_all"] = "tags", ["effective_labels"] = "labels", ["terraform_labels"] = "labels" };

    private readonly JsonObject change;

    public ReducedResource(JsonNode? original, ChangeMask mask)
    {
        change = original.Member("change").Only(["actions", .. Trees, "replace_paths", "importing", OmittedKey]);
        foreach (var name in AttributeNames().Where(name => Before(name) is null && After(name) is null && !Unknown(name).HasMark()))
            Remove(name);
        mask.Apply(change);
        Json = original.Only("address", "previous_address", "deposed", "type", "action_reason");
        Json["change"] = change;
        CopyUnrecognized(original, Json, mask);
        CopyUnrecognized(original.Member("change"), change, mask);
        // The server could not tell after the rule has been masked or omitted.
        if (PublicAccess.IsGrantedBy(original.ToElement()))
            change[PublicAccess.Flag] = true;
    }

    public JsonObject Json { get; }

    public int OmittedAttributes => change[OmittedKey] is JsonValue value && value.TryGetValue<int>(out var count) ? count : 0;

    /// <param name="configured">The attributes that the configuration sets.</param>
    public void Omit(Omission step, ConfiguredAttributes configured)
    {
        var type = Json["type"]?.ToString() ?? "";
        var actions = change["actions"].Items().Select(action => action?.ToString()).ToList();
        var omitsComputed = step switch
        {
            Omission.ComputedOfCreated => actions is ["create" or "read"],
            Omission.ComputedOfReplaced => actions.Count > 1 && actions.Contains("create"),
            _ => false,
        };
        var count = 0;
        foreach (var name in AttributeNames().Where(name => !IdentifyingAttributes.All.Contains(name) && !ForcesReplacement(name)))
        {
            var isOmitted = step switch
            {
                Omission.Duplicates => Copies.TryGetValue(name, out var source) && Array.TrueForAll(Trees, tree => JsonNode.DeepEquals(change[tree].Member(name), change[tree].Member(source))),
                Omission.Unchanged => IsUnchanged(name),
                Omission.OfDestroyed => actions is ["delete" or "forget"],
                _ => omitsComputed && Unknown(name).IsTrue() && !configured.Contains(type, name),
            };
            if (isOmitted)
            {
                Remove(name);
                count++;
            }
            else if (omitsComputed && configured.IsBlock(type, name))
            {
                count += OmitComputedInBlocks(
                    name, nested => IdentifyingAttributes.All.Contains(nested) || configured.Contains(type, name, nested));
            }
        }

        if (count == 0)
            return;
        change[OmittedKey] = OmittedAttributes + count;
        foreach (var marks in PlanFormat.Marks)
            change.SetOrRemove(marks, change[marks].PruneMarks());
    }

    private static void CopyUnrecognized(JsonNode? source, JsonObject target, ChangeMask mask)
    {
        foreach (var (name, value) in source.Members().Where(member => member.Value is not null))
        {
            if (!target.ContainsKey(name) && !PlanFormat.Dropped.Contains(name) && !PlanFormat.Marks.Contains(name))
                target[name] = mask.CopyUnrecognized(value);
        }
    }

    /// <returns>The number of omitted attributes.</returns>
    private int OmitComputedInBlocks(string name, Func<string, bool> isKept)
    {
        var computed = Unknown(name).Items()
            .SelectMany((block, index) => block.Members().Where(mark => mark.Value.IsTrue() && !isKept(mark.Key)).Select(mark => (Index: index, mark.Key))).ToList();
        foreach (var (index, nested) in computed)
        {
            foreach (var tree in Trees)
                (change[tree].Member(name).Item(index) as JsonObject)?.Remove(nested);
        }

        return computed.Count;
    }

    /// <summary>Masked values can be compared, because a changed secret has different markers on the two sides.</summary>
    private bool IsUnchanged(string name) => !Unknown(name).HasMark() && JsonNode.DeepEquals(Before(name), After(name))
        && JsonNode.DeepEquals(change["before_sensitive"].Member(name), change["after_sensitive"].Member(name));

    private bool ForcesReplacement(string name) => change["replace_paths"].Items().Any(path => path.Item(0)?.ToString() == name);

    private List<string> AttributeNames() => [.. Trees.SelectMany(tree => change[tree].Members()).Select(member => member.Key).Distinct()];

    private JsonNode? Before(string name) => change["before"].Member(name);

    private JsonNode? After(string name) => change["after"].Member(name);

    private JsonNode? Unknown(string name) => change["after_unknown"].IsTrue() ? change["after_unknown"] : change["after_unknown"].Member(name);

    private void Remove(string name)
    {
        foreach (var tree in Trees)
            (change[tree] as JsonObject)?.Remove(name);
    }
}
