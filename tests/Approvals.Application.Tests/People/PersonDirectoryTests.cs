using Approvals.Application.Access;
using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Testing;

namespace Approvals.Application.Tests.People;

public sealed class PersonDirectoryTests
{
    private static readonly Principal Ann = Principal.User("ann");
    private static readonly Principal Mail = Principal.User("ann@example.com");

    private readonly MemoryPersonStore store;
    private readonly AccessCache cache;
    private readonly PersonDirectory directory;
    private DateTimeOffset now = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);

    public PersonDirectoryTests()
    {
        store = new MemoryPersonStore(() => now);
        cache = store.Versions.NewCache();
        directory = new PersonDirectory(store, cache);
    }

    [Fact]
    public async Task Request_with_a_known_credential_or_name_needs_no_database()
    {
        var person = await directory.IdentifyAsync(Shown("1", Mail), default);
        var byName = await directory.FindAsync(Mail, default);
        byName!.Id.ShouldBe(person!.Id);
        (await directory.FindAsync(Principal.User("nobody"), default)).ShouldBeNull();
        var (reads, writes) = (store.Reads, store.Writes);
        for (var i = 0; i < 10; i++)
        {
            (await directory.IdentifyAsync(Shown("1", Mail), default)).ShouldBeSameAs(person);
            (await directory.FindAsync(Mail, default)).ShouldBeSameAs(byName);
            (await directory.FindAsync(Principal.User("nobody"), default)).ShouldBeNull();
        }

        (store.Reads, store.Writes).ShouldBe((reads, writes));
    }

    [Fact]
    public async Task Old_credential_with_a_name_that_somebody_else_got_is_written_once_and_takes_nothing()
    {
        var old = Shown("1", Mail);
        await directory.IdentifyAsync(old, default);
        now = now.AddMinutes(1);
        var successor = await directory.IdentifyAsync(Shown("2", Mail), default);
        (await directory.IdentifyAsync(old, default))!.NamesNow.ShouldBe([Ann]);
        var writes = store.Writes;
        (await directory.IdentifyAsync(old, default))!.NamesNow.ShouldBe([Ann]);
        store.Writes.ShouldBe(writes);
        (await directory.FindAsync(Mail, default))!.Id.ShouldBe(successor!.Id);
        now = now.AddMinutes(1);
        (await directory.IdentifyAsync(Shown("1", Mail), default))!.NamesNow.ShouldBe([Ann, Mail], ignoreOrder: true, "the provider gives it back");
    }

    [Fact]
    public async Task Whoever_has_left_is_known_as_such_by_every_name()
    {
        var person = await directory.IdentifyAsync(Shown("1", Mail), default);
        store.Deactivate(person!.Id);
        await cache.RefreshAsync();
        (await directory.FindAsync(Mail, default))!.IsActive.ShouldBeFalse();
        (await directory.IdentifyAsync(Shown("1", Mail), default))!.IsActive.ShouldBeFalse();
    }

    /// <summary>The second one is not called ann, so that only the address goes from one to the other.</summary>
    private ShownPerson Shown(string subject, Principal address) => new()
    {
        Issuer = "https://id.example.com",
        Subject = subject,
        Name = subject == "1" ? Ann : Principal.User("ann2"),
        Addresses = [address],
        AsOf = now,
    };
}
