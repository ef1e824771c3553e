using System.Net;
using Approvals.Application.Announcements;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.NamedPolicies;

public abstract class PolicyAnnouncementTests(SharedServices services)
{
    private static readonly User Root = User.Of("root@example.com", ["operator"]);

    private readonly string name = $"notice-{Guid.NewGuid():N}";

    private Service Service => services.One;

    [Fact]
    public async Task Group_member_reads_each_change_and_the_deletion_in_the_app()
    {
        var member = User.Approver($"{name}@example.com", name);
        foreach (var requireMinApprovers in (int[])[2, 2, 1])
            await PutAsync(requireMinApprovers);
        await Service.SendAsync(Root, HttpMethod.Delete, $"/api/policies/{name}");

        var announcements = Service.Services.GetRequiredService<IInAppAnnouncements>();
        var reader = new Caller(Principal.User(member.Name), [Principal.Group(name)], Roles.None);
        await Eventually.Async(async () => (await announcements.ListAsync(reader, 9, default)).Any(item => PolicyOf(item).After.IsDeleted));

        var items = await announcements.ListAsync(reader, 9, default);
        items.Select(item => PolicyOf(item).Verb).ShouldBe(["deleted", "changed"]);
        var page = WebUtility.HtmlDecode((await Service.GetAsync(member, "/notifications")).Expect(200).Text);
        page.ShouldContain("Required approvals: 2 → 1");
        await announcements.MarkReadAsync(reader, items[0].Change, default);
        (await announcements.CountUnreadAsync(reader, default)).ShouldBe(1);
        (await announcements.ListAsync(reader with { Groups = [] }, 9, default)).ShouldBeEmpty();
    }

    private static PolicyAnnouncement PolicyOf(InAppAnnouncement item) => ((Announcement.PolicyChanged)item.Announcement).Policy;

    private Task<Reply> PutAsync(int requireMinApprovers) => Service.SendAsync(
        Root, HttpMethod.Put, $"/api/policies/{name}",
        new { requesters = new[] { $"service:{name}" }, approvers = new[] { $"group:{name}" }, requireMinApprovers });
}
