namespace Approvals.Host.Tests.EndToEnd;

public sealed class DecidedAuthorizationTests() : AuthorizationTests(isDecided: true);
