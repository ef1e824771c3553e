namespace Approvals.Client.Workflows;

/// <summary>A workflow cannot run. Nothing of it was started.</summary>
/// <param name="errors">A sentence for each thing that is wrong.</param>
public sealed class InvalidWorkflowException(IReadOnlyList<string> errors) : Exception("The workflow is invalid.\n" + string.Join('\n', errors.Select(error => "- " + error)))
{
    /// <summary>A sentence for each thing that is wrong.</summary>
    public IReadOnlyList<string> Errors { get; } = errors;
}
