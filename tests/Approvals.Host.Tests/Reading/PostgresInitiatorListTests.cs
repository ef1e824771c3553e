using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Reading;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresInitiatorListTests(PostgresServices services) : InitiatorListTests(services);
