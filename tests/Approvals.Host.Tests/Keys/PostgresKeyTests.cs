using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Keys;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresKeyTests(PostgresServices services) : KeyTests(services);
