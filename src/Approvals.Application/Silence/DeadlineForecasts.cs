using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Silence;

namespace Approvals.Application.Silence;

/// <summary>Reads forecasts for pages and messages, which are still shown if the evidence cannot be read.</summary>
public sealed class DeadlineForecasts(SilenceEvidenceReader evidence)
{
    /// <returns>Null if the request does not approve on timeout, or if the evidence cannot be read.</returns>
    public async Task<SilenceOutcome?> FindAsync(Approval approval, CancellationToken cancellationToken)
    {
        try
        {
            return await evidence.ForecastAsync(approval, cancellationToken);
        }
        catch (Exception fault) when (fault is JournalException or TimeoutException)
        {
            return null;
        }
    }

    /// <summary>Stops at the first failure, so that a list does not wait for an unavailable database once per row.</summary>
    public async Task<IReadOnlyDictionary<Guid, SilenceOutcome>> FindAllAsync(
        IEnumerable<Approval> approvals, CancellationToken cancellationToken)
    {
        var forecasts = new Dictionary<Guid, SilenceOutcome>();
        foreach (var approval in approvals.Where(SilenceRule.AppliesTo))
        {
            if (await FindAsync(approval, cancellationToken) is not { } forecast)
                break;
            forecasts[approval.Id] = forecast;
        }

        return forecasts;
    }
}
