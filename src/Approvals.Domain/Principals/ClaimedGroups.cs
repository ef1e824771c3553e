namespace Approvals.Domain.Principals;

/// <summary>The groups in the credential of a user whose permissions come from the directory.</summary>
/// <param name="AreComplete">False if the credential has no groups claim, or omits groups because there are too many.</param>
public sealed record ClaimedGroups(IReadOnlyCollection<Principal> Groups, bool AreComplete);
