using Approvals.Storage;

namespace Approvals.Channels.Tests.OutOfOffice;

[Trait("Tier", "Release")]
public sealed class PostgresPendingDelegationTests() : PendingDelegationTests(DatabaseOptions.Postgres);
