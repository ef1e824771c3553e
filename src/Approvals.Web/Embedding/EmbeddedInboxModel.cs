using Approvals.Application.Reading;

namespace Approvals.Web.Embedding;

public sealed record EmbeddedInboxModel(ApprovalList Found);
