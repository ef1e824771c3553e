using Approvals.Application.Silence;

namespace Approvals.Channels;

public static class MessageForecasts
{
    /// <summary>Adds the forecast for the deadline. A digest gets none, because it does not say what happens at a deadline.</summary>
    /// <param name="forecasts">Null if the node reads no forecasts.</param>
    public static async Task<OutgoingMessage> WithForecastAsync(
        this OutgoingMessage message, DeadlineForecasts? forecasts, CancellationToken cancellationToken)
    {
        if (forecasts is null || message.Digest.Count > 0)
            return message;
        return message with { Forecast = await forecasts.FindAsync(message.Approval, cancellationToken) };
    }
}
