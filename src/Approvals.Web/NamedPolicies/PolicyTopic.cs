using Approvals.Facts.Summary;
using Approvals.Web.Components;

namespace Approvals.Web.NamedPolicies;

/// <param name="IsDetail">True if the topic is not about how a request is decided.</param>
internal sealed record PolicyTopic(string Title, IReadOnlyList<Sentence> Sentences, bool IsDetail = false);
