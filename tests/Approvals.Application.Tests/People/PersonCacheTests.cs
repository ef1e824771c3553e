using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Testing;

namespace Approvals.Application.Tests.People;

/// <summary>A node that has once said that somebody has left does not take it back, in whatever order the database answers. Tests that use the store are another node.</summary>
public sealed class PersonCacheTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);
    private static readonly ShownPerson Ann = new() { Issuer = "https://id.example.com", Subject = "1", Name = Principal.User("ann"), Addresses = [], AsOf = Now };

    private readonly MemoryPersonStore store = new(() => Now);
    private readonly PersonDirectory directory;

    public PersonCacheTests() => directory = new PersonDirectory(store, new NoSignals());

    [Fact]
    public async Task What_is_read_by_a_name_replaces_what_was_known_by_the_subject()
    {
        var person = await directory.IdentifyAsync(Ann, default);
        await store.SetActiveAsync(person!.Id, isActive: false, default);
        await ShouldHaveLeftAsync();
    }

    [Fact]
    public async Task Late_list_of_changes_brings_nobody_back()
    {
        var id = await RecordAsync();
        var answer = store.HoldNextAnswer();
        var refresh = directory.RefreshAsync(default);
        await store.SetActiveAsync(id, isActive: false, default);
        await ShouldHaveLeftAsync();
        answer.SetResult();
        await refresh;
        await ShouldHaveLeftAsync();
    }

    [Fact]
    public async Task Late_answer_to_a_write_brings_nobody_back()
    {
        var id = await RecordAsync();
        var answer = store.HoldNextAnswer();
        var write = directory.RecordAsync(Ann, id, default);
        await store.SetActiveAsync(id, isActive: false, default);
        await directory.RefreshAsync(default);
        answer.SetResult();
        await write;
        await ShouldHaveLeftAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Late_read_brings_nobody_back(bool isByName)
    {
        var id = await RecordAsync();
        var answer = store.HoldNextAnswer();
        var read = isByName ? directory.FindAsync(Ann.Name, default) : directory.IdentifyAsync(Ann, default);
        await store.SetActiveAsync(id, isActive: false, default);
        await ShouldHaveLeftAsync();
        answer.SetResult();
        (await read)!.IsActive.ShouldBeTrue();
        await ShouldHaveLeftAsync();

        var reads = store.Reads;
        await ShouldHaveLeftAsync();
        store.Reads.ShouldBe(reads, "the person is in memory again");
    }

    [Fact]
    public async Task Late_read_does_not_take_back_a_return_that_this_node_has_written()
    {
        var id = (await directory.IdentifyAsync(Ann, default))!.Id;
        await store.SetActiveAsync(id, isActive: false, default);
        var answer = store.HoldNextAnswer();
        var read = directory.ReadAsync(Ann.Name, default);
        await directory.SetActiveAsync(id, isActive: true, default);
        answer.SetResult();
        (await read)!.IsActive.ShouldBeFalse();
        (await directory.IdentifyAsync(Ann, default))!.IsActive.ShouldBeTrue();
    }

    [Fact]
    public async Task Late_read_does_not_hide_who_got_the_name_meanwhile()
    {
        var answer = store.HoldNextAnswer();
        var read = directory.FindAsync(Ann.Name, default);
        var id = await RecordAsync();
        await directory.RefreshAsync(default);
        answer.SetResult();
        (await read).ShouldBeNull();
        (await directory.FindAsync(Ann.Name, default))!.Id.ShouldBe(id);
    }

    private async Task<Guid> RecordAsync() => (await store.RecordAsync(Ann, null, default))[0].Id;

    private async Task ShouldHaveLeftAsync()
    {
        (await directory.FindAsync(Ann.Name, default))!.IsActive.ShouldBeFalse();
        (await directory.IdentifyAsync(Ann, default))!.IsActive.ShouldBeFalse();
        (await directory.FindAsync(Ann.Name, default))!.IsActive.ShouldBeFalse();
    }
}
