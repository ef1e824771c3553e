using Approvals.Domain;
using Approvals.Domain.Silence;
using Approvals.Web.Offers;

namespace Approvals.Web.Embedding;

/// <summary>A request as an embedded card shows it to one viewer.</summary>
public sealed record EmbeddedCardModel(Approval Approval, ShownRequest Shown, AvailableActions Actions, SilenceOutcome? Forecast);
