using Approvals.Domain.NamedPolicies;

namespace Approvals.Api.NamedPolicies;

public sealed record PolicyList(IReadOnlyList<PolicyDocument> Items);
