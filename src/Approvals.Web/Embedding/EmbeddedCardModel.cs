using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Web.Rendering;

namespace Approvals.Web.Embedding;

/// <param name="Before">The result of <see cref="IEarlierApprovals.ApprovedBeforeAsync"/> for the viewer.</param>
public sealed record EmbeddedCardModel(Approval Approval, Part<Approval?> Before, AvailableActions Actions, DateTimeOffset Now);
