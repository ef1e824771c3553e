using Approvals.Storage;

namespace Approvals.Channels.Tests.OutOfOffice;

[Trait("Tier", "Exhaustive")]
public sealed class PostgresPendingDelegationTests() : PendingDelegationTests(DatabaseOptions.Postgres);
