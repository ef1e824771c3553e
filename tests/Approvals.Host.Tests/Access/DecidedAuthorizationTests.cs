namespace Approvals.Host.Tests.Access;

[Trait("Tier", "Exhaustive")]
public sealed class DecidedAuthorizationTests() : AuthorizationTests(isDecided: true);
