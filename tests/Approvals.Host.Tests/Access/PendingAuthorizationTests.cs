namespace Approvals.Host.Tests.EndToEnd;

public sealed class PendingAuthorizationTests() : AuthorizationTests(isDecided: false);
