using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.Queries;

namespace Approvals.Api.NamedPolicies;

/// <param name="Version">The version that the caller wants; null: the newest.</param>
public sealed record PolicyRequest(HttpContext Context, string Name, int? Version)
{
    public Caller Caller => Context.GetRequiredCaller();

    public static ValueTask<PolicyRequest> BindAsync(HttpContext context)
    {
        EntityTags.Check(context.Request);
        var (name, query) = (NameIn(context), new QueryReader(context.Request));
        var version = query.Number("version", 1, int.MaxValue, absent: 0);
        query.ThrowIfInvalid();
        return ValueTask.FromResult(new PolicyRequest(context, name, version == 0 ? null : version));
    }

    /// <exception cref="ProblemException">No policy can have the name in the path (400).</exception>
    public static string NameIn(HttpContext context) => context.Request.RouteValues["name"] is string name && PolicyValidator.IsName(name)
        ? name
        : throw ProblemException.Invalid("name", $"A policy name must have 1 to {PolicyValidator.MaxName} lowercase letters, digits, periods, underscores, or hyphens.");
}
