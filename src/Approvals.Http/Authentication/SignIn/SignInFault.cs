using Approvals.Http.Authentication.Tokens;

namespace Approvals.Http.Authentication.SignIn;

/// <summary>Why the answer of the provider did not sign a person in.</summary>
/// <param name="Account">As which the provider knows the person; null when it does not say.</param>
public sealed record SignInFault(NameFault Fault, string? Account);
