using Approvals.Api.Accounts;
using Approvals.Api.Keys;
using Approvals.Api.PersonalData;

namespace Approvals.Api.TwoPerson;

/// <summary>The response that the original call would have had, if it created a key or a link, or erased a person.</summary>
public sealed record AppliedChangeView(CreatedKeyView? Key = null, InvitationView? Invitation = null, PersonErasureView? Erasure = null);
