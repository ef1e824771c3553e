using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Access;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresOperatorLimitTests(PostgresServices services) : OperatorLimitTests(services);
