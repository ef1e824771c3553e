namespace Approvals.Host.Tests.Access;

public sealed class PendingAuthorizationTests() : AuthorizationTests(isDecided: false);
