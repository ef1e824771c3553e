using System.Net;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Service;

/// <summary>What approvers see of a request, as text.</summary>
internal sealed record RequestContent(IReadOnlyList<string> Warnings, IReadOnlyList<string> Values, IReadOnlyList<string> Artifacts)
{
    /// <summary>What the deadline would do to a request that approves on timeout. Null if the server is older than version 0.5.0.</summary>
    public string? AtDeadline { get; init; }

    /// <summary>True if the values have the labels and formats of a request form.</summary>
    public bool HasForm { get; init; }

    /// <summary>Null if the request has no source.</summary>
    public SourceChanges? Changes { get; init; }

    /// <returns>Null if the server is older than version 0.4.0.</returns>
    public static async Task<RequestContent?> ReadAsync(ServiceApi api, Approval approval, CancellationToken cancellationToken)
    {
        try
        {
            return approval.IsCollectionKnown
                ? await api.GetAsync($"api/approvals/{approval.Id}/content", AnswerJson.Default.RequestContent, cancellationToken)
                : null;
        }
        catch (ApprovalsException refused) when (refused.Status == HttpStatusCode.NotFound)
        {
            return null;
        }
    }
}
