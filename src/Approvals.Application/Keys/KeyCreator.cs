using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <param name="Name">The user or service that created or owns an API key, under the name that it had then.</param>
/// <param name="At">When the key was created.</param>
public sealed record KeyCreator(Principal Name, DateTimeOffset At);
