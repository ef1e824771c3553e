using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Keys;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresKeyTests(PostgresServices services) : KeyTests(services);
