namespace Approvals.Host.Tests.Access;

[Trait("Tier", "CI")]
public sealed class DecidedAuthorizationTests() : AuthorizationTests(isDecided: true);
