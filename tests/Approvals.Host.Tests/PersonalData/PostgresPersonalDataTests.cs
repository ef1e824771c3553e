using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.PersonalData;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
[Trait("Gate", "Excluded")]
public sealed class PostgresPersonalDataTests(PostgresServices services) : PersonalDataTests(services);
