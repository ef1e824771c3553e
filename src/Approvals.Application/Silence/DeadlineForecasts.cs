using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Silence;

namespace Approvals.Application.Silence;

/// <summary>Reads forecasts for pages and messages, which are still shown if the evidence cannot be read.</summary>
public sealed class DeadlineForecasts(SilenceEvidenceReader evidence)
{
    /// <returns>Null if the request does not approve on timeout, or if the evidence cannot be read.</returns>
    public Task<SilenceOutcome?> FindAsync(Approval approval, CancellationToken cancellationToken) =>
        TryAsync(() => evidence.ForecastAsync(approval, cancellationToken));

    /// <summary>Stops at the first failure, so that a list does not wait for an unavailable database once per row.</summary>
    /// <param name="reader">Reads the comments, which lists leave out.</param>
    public async Task<IReadOnlyDictionary<Guid, SilenceOutcome>> FindAllAsync(
        IEnumerable<Approval> approvals, IApprovalReader reader, CancellationToken cancellationToken)
    {
        var forecasts = new Dictionary<Guid, SilenceOutcome>();
        // Concurrent reads share a query.
        var reads = approvals.Where(SilenceRule.AppliesTo)
            .Select(listed => (listed.Id, Whole: WithCommentsAsync(listed, reader, cancellationToken)))
            .ToList();
        foreach (var (id, whole) in reads)
        {
            if (await TryAsync(async () => await evidence.ForecastAsync(await whole, cancellationToken)) is not { } forecast)
                break;
            forecasts[id] = forecast;
        }

        return forecasts;
    }

    private static async Task<SilenceOutcome?> TryAsync(Func<Task<SilenceOutcome?>> read)
    {
        try
        {
            return await read();
        }
        catch (Exception fault) when (fault is JournalException or TimeoutException)
        {
            return null;
        }
    }

    private static async Task<Approval> WithCommentsAsync(Approval listed, IApprovalReader reader, CancellationToken cancellationToken)
    {
        var mayHaveComments = listed.Version > 1;
        var stored = mayHaveComments ? await reader.FindAsync(listed.Id, cancellationToken) : null;
        return listed with { Comments = stored?.Comments ?? [] };
    }
}
