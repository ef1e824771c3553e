using Approvals.Client.Contracts;

namespace Approvals.Cli.Service;

/// <summary>What approvers see of a request, as text.</summary>
internal sealed record RequestContent(IReadOnlyList<string> Warnings, IReadOnlyList<string> Values, IReadOnlyList<string> Artifacts)
{
    /// <summary>What the deadline would do; null unless the request approves on timeout.</summary>
    public string? AtDeadline { get; init; }

    /// <summary>True if the values have the labels and formats of a request form.</summary>
    public bool HasForm { get; init; }

    /// <summary>Null if the request has no source.</summary>
    public SourceChanges? Changes { get; init; }

    public static Task<RequestContent> ReadAsync(ServiceApi api, Guid id, CancellationToken cancellationToken) =>
        api.GetAsync($"api/approvals/{id}/content", AnswerJson.Default.RequestContent, cancellationToken);
}
