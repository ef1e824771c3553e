using Approvals.Domain.Principals;
using Approvals.Http.Authentication;
using Approvals.Http.Errors;

namespace Approvals.Http.Binding;

public static class HttpContextExtensions
{
    /// <exception cref="ProblemException">The request has no valid credentials (401).</exception>
    public static Caller GetRequiredCaller(this HttpContext context) => context.GetCaller() ?? throw new ProblemException(Problems.Unauthenticated);

    /// <summary>Reads the id in the path. It is no parameter of type Guid, because the framework accepts further forms and does not say what is wrong.</summary>
    /// <exception cref="ProblemException">The id is not a UUID (400).</exception>
    public static Guid GetRequiredId(this HttpContext context) => Guid.TryParseExact(context.Request.RouteValues["id"] as string, "D", out var id)
        ? id
        : throw ProblemException.Invalid("id", "The ID must be a UUID, such as 0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b.");
}
