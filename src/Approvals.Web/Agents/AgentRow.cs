using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Web.Agents;

/// <summary>An agent with its newest requests and its active allowances.</summary>
public sealed record AgentRow(Principal Agent, AgentProfile Profile, IReadOnlyList<Approval> Requests, IReadOnlyList<Approval.Decided> Allowances);
