using System.Collections.Frozen;
using Approvals.Domain.Silence;
using Approvals.Web.Rendering;

namespace Approvals.Web.Inbox;

public sealed record NamedCardsModel(NamedRows Rows, InboxQuery Query)
{
    /// <inheritdoc cref="InboxModel.Unread"/>
    public IReadOnlyList<Guid> Unread { get; init; } = [];

    /// <inheritdoc cref="InboxModel.Stranded"/>
    public IReadOnlyList<Guid> Stranded { get; init; } = [];

    /// <inheritdoc cref="InboxModel.Forecasts"/>
    public IReadOnlyDictionary<Guid, SilenceOutcome> Forecasts { get; init; } = FrozenDictionary<Guid, SilenceOutcome>.Empty;
}
