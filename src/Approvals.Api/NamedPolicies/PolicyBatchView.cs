using Approvals.Domain.NamedPolicies;

namespace Approvals.Api.NamedPolicies;

/// <param name="Items">The policies as they are stored, sorted by name, without the deleted ones.</param>
/// <param name="Unbound">The requesters whom a policy bound before the change, and whom none binds after it.</param>
public sealed record PolicyBatchView(IReadOnlyList<PolicyDocument> Items, IReadOnlyList<string> Unbound);
