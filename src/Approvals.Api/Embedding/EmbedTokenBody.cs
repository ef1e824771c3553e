using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Embedding;

/// <summary>Says for whom a token is requested, and what it allows.</summary>
/// <param name="User">The person's name; null: the caller. Only keys that the operator trusts may name a person.</param>
/// <param name="Groups">The groups of that person; only together with <paramref name="User"/>.</param>
/// <param name="ApprovalId">The only approval that the token allows; null: all that the person may see.</param>
/// <param name="LifetimeMs">In milliseconds, at most an hour; ten minutes when absent. A session cookie gives at most five minutes.</param>
public sealed record EmbedTokenBody(string? User, IReadOnlyList<string>? Groups, Guid? ApprovalId, int? LifetimeMs) : IRequestBody, IOptionalBody
{
    public const int LongestMs = 3_600_000;
    public const int UsualMs = 600_000;

    public void Check(ValidationErrors errors)
    {
        errors.Add("user", "Must be a valid user name.", when: User is not null && !Principal.TryParse("user:" + User, out _));
        errors.Add(
            "groups", "Must contain valid group names and can be set only together with user.",
            when: Groups is not null && (User is null || Groups.Any(name => !Principal.TryParse("group:" + name, out _))));
        errors.Add("lifetimeMs", $"Must be between 1000 and {LongestMs}.", when: LifetimeMs is < 1000 or > LongestMs);
    }
}
