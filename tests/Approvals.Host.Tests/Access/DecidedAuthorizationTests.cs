namespace Approvals.Host.Tests.EndToEnd;

[Trait("Tier", "Exhaustive")]
public sealed class DecidedAuthorizationTests() : AuthorizationTests(isDecided: true);
