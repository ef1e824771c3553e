using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

/// <summary>Somebody leaves or returns while another change of their user is under way.</summary>
[Trait("Tier", "CI")]
public sealed class LeavingRaceTests(LeavingRaceTests.Node shared) : IClassFixture<LeavingRaceTests.Node>
{
    private const string Rename = """{"op":"replace","path":"displayName","value":"Ann"}""";
    private const string Leave = """{"op":"replace","path":"active","value":false}""";
    private const string Return = """{"op":"replace","path":"active","value":true}""";

    private readonly Service service = shared.Service;
    private readonly ScimClient directory = new(shared.Service.Client);

    private string Ann { get; } = Unique.Email("ann");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Change_that_has_read_the_user_before_does_not_bring_the_person_back(bool isDeleted)
    {
        var path = "/Users/" + await directory.CreateUserAsync(Ann);
        // Because the other change renames too, the second attempt of this one has nothing to write, and so cannot end the person again.
        shared.AfterNextRead(async () =>
        {
            var overtaking = isDeleted ? directory.DeleteAsync(path) : directory.PatchAsync(path, Rename + "," + Leave);
            (await overtaking).Expect(isDeleted ? 204 : 200);
        });

        (await directory.PatchAsync(path, Rename)).Expect(isDeleted ? 404 : 200);

        (await service.Services.GetRequiredService<IPersonStore>().FindAsync(Principal.User(Ann), default)).ShouldNotBeNull().IsActive.ShouldBeFalse();
    }

    [Fact]
    public async Task Change_that_has_read_the_user_before_a_return_does_not_end_the_person_again()
    {
        var path = "/Users/" + await directory.CreateUserAsync(Ann);
        (await directory.PatchAsync(path, Leave)).Expect(200);
        // Because the other change renames too, the second attempt of this one has nothing to write, and so cannot bring the person back.
        shared.AfterNextRead(async () => (await directory.PatchAsync(path, Rename + "," + Return)).Expect(200));

        (await directory.PatchAsync(path, Rename)).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeTrue();

        (await service.Services.GetRequiredService<IPersonStore>().FindAsync(Principal.User(Ann), default)).ShouldNotBeNull().IsActive.ShouldBeTrue();
    }

    [Fact]
    public async Task Deletion_that_is_refused_because_another_change_was_first_does_not_end_the_person()
    {
        var path = "/Users/" + await directory.CreateUserAsync(Ann);
        var version = (await directory.GetAsync(path)).Json.GetProperty("meta").GetProperty("version").GetString()!;
        shared.AfterNextRead(async () => (await directory.PatchAsync(path, Rename)).Expect(200));

        (await directory.SendAsync(HttpMethod.Delete, path, null, ("If-Match", version))).Expect(412);

        (await service.Services.GetRequiredService<IPersonStore>().FindAsync(Principal.User(Ann), default)).ShouldNotBeNull().IsActive.ShouldBeTrue();
    }

    [Fact]
    public async Task Return_whose_attributes_an_older_version_failed_to_write_is_not_undone_by_the_next_change()
    {
        var path = "/Users/" + await directory.CreateUserAsync(Ann);
        (await directory.PatchAsync(path, Leave)).Expect(200);
        var people = service.Services.GetRequiredService<IPersonStore>();
        await service.Services.GetRequiredService<IDirectoryUserStore>().SetActiveAsync((await people.FindAsync(Principal.User(Ann), default))!, isActive: true);

        (await directory.PatchAsync(path, Rename)).Expect(200);

        (await people.FindAsync(Principal.User(Ann), default)).ShouldNotBeNull().IsActive.ShouldBeTrue();
    }

    /// <summary>A server on which a test can change a user immediately after the next read.</summary>
    public sealed class Node : IAsyncLifetime
    {
        private Func<Task>? afterNextRead;

        public Node() => Service = new Service("sqlite", null, ("Auth:Scim:Token", ScimClient.Token))
        {
            ChangeServices = services => services.Decorate<IDirectoryUserStore>(store => new OvertakenUsers(store, AfterReadAsync)),
        };

        public Service Service { get; }

        public void AfterNextRead(Func<Task> change) => afterNextRead = change;

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await Service.DisposeAsync();

        private Task AfterReadAsync() => Interlocked.Exchange(ref afterNextRead, null)?.Invoke() ?? Task.CompletedTask;
    }

    private sealed class OvertakenUsers(IDirectoryUserStore store, Func<Task> afterRead) : IDirectoryUserStore
    {
        public async Task<DirectoryUser?> FindAsync(Guid id, CancellationToken cancellationToken)
        {
            var found = await store.FindAsync(id, cancellationToken);
            await afterRead();
            return found;
        }

        public Task<DirectoryUser?> FindAsync(Principal name, CancellationToken cancellationToken) => store.FindAsync(name, cancellationToken);

        public Task<IReadOnlyList<DirectoryUser>> FindAsync(string externalId, CancellationToken cancellationToken) => store.FindAsync(externalId, cancellationToken);

        public Task<DirectoryPage<DirectoryUser>> PageAsync(long skip, int take, CancellationToken cancellationToken) => store.PageAsync(skip, take, cancellationToken);

        public Task<IReadOnlyList<DirectoryUser>> AfterAsync(Guid? last, int take, CancellationToken cancellationToken) => store.AfterAsync(last, take, cancellationToken);

        public Task<bool> DeleteAsync(DirectoryUser entry, CancellationToken cancellationToken) => store.DeleteAsync(entry, cancellationToken);

        public Task<DirectoryWrite<DirectoryUser>> PutAsync(DirectoryUser user, ShownPerson claims, CancellationToken cancellationToken) => store.PutAsync(user, claims, cancellationToken);

        public Task<DirectoryWrite<DirectoryUser>> DeprovisionAsync(DirectoryUser user, CancellationToken cancellationToken) => store.DeprovisionAsync(user, cancellationToken);
    }
}
