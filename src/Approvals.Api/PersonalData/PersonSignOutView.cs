using Approvals.Api.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Api.PersonalData;

/// <param name="SignedOutAt">What was issued to the person until then is refused.</param>
/// <param name="Keys">The API keys that the person made. They still work, because programs may depend on them.</param>
public sealed record PersonSignOutView(Principal Person, DateTimeOffset SignedOutAt, IReadOnlyList<KeyView> Keys);
