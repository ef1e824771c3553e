using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.PolicyEditor;

/// <summary>Finds the parts of the form that need attention, by paths such as <c>stages[1]</c>.</summary>
/// <param name="OpenPaths">The fields that are invalid, or that a button has just changed.</param>
public sealed record DraftNotes(IReadOnlyList<PolicyWarning> Warnings, IReadOnlyList<string> OpenPaths)
{
    public static DraftNotes None { get; } = new([], []);

    /// <inheritdoc cref="EditorModel.HasExampleGroup"/>
    public bool HasExampleGroup { get; init; }

    /// <summary>A review lists every warning above its Save button, so the form does not repeat them.</summary>
    public static DraftNotes Of(EditorModel model)
    {
        List<string> open = [.. model.InvalidPaths.Append(model.EditedPath).OfType<string>()];
        if (model.Review is not null)
            return new([], open);
        if (!model.HasExampleGroup)
            return new(model.Warnings, open);
        // The template caused the shortage, so the form shows the next step, and leaves the warning to the review.
        return new([.. model.Warnings.Where(warning => warning.Code != PolicyWarningCodes.TooFewApprovers)], open)
        {
            HasExampleGroup = true,
        };
    }

    public IEnumerable<PolicyWarning> WarningsIn(params string[] parts) => Warnings.Where(warning => IsIn(warning.Path, parts));

    public bool Opens(params string[] parts) => OpenPaths.Any(path => IsIn(path, parts));

    private static bool IsIn(string path, string[] parts) => parts.Any(part => path.StartsWith(part, StringComparison.Ordinal));
}
