using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.OpenApi;

/// <summary>
/// Shares a service with default settings, so that the OpenAPI document is generated once.
/// These tests call every route or create requests that anyone can approve, which would disturb the tests of other collections.
/// </summary>
[CollectionDefinition(Name)]
public sealed class WithApiContract : ICollectionFixture<SqliteServices>
{
    public const string Name = "With a service for the API's contract";
}
