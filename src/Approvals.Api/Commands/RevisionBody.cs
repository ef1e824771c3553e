using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Commands;

/// <summary>The body of commands that carry nothing but the revision that the caller saw.</summary>
public sealed record RevisionBody(int? Revision) : ICommandBody, IOptionalBody
{
    public void Check(ValidationErrors errors)
    {
        // Every revision number is valid.
    }
}
