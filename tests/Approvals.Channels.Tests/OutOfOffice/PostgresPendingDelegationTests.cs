using Approvals.Storage;

namespace Approvals.Channels.Tests.OutOfOffice;

[Trait("Tier", "Exhaustive")]
[Trait("Gate", "None")]
public sealed class PostgresPendingDelegationTests() : PendingDelegationTests(DatabaseOptions.Postgres);
