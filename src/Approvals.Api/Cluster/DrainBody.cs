using Approvals.Http.Binding;

namespace Approvals.Api.Cluster;

/// <param name="Node">The id of the node; null: the node that answers this request.</param>
public sealed record DrainBody(string? Node) : IOptionalBody;
