using System.ComponentModel.DataAnnotations;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.Requests;

/// <summary>An <see cref="Policy.AutoRejectRule"/> as it was sent.</summary>
public sealed record AutoRejectSpec([property: Required] Condition? When, [property: Required] string? Reason);
