namespace Approvals.Web.PolicyEditor;

/// <summary>The indexes of a rule in the policy form.</summary>
/// <param name="Set">The alternative that contains the rule; 0 in a stage without alternatives.</param>
public sealed record RulePosition(int Stage, int Set, int Rule)
{
    /// <summary>Identifies the rule in its buttons and its condition.</summary>
    public string Key => $"{Stage}-{Set}-{Rule}";

    /// <summary>The name of one of the rule's fields. A stage's first rule uses only the stage's index.</summary>
    public string Field(string name) => Set == 0 && Rule == 0 ? $"{name}-{Stage}" : $"{name}-{Key}";
}
