using Approvals.Application.PolicyNotices;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Contract;

public abstract class PolicyNoticeContract : JournalContract
{
    [Fact]
    public async Task Notice_is_planned_once_and_leased_until_it_is_sent()
    {
        var queue = Services.GetRequiredService<IPolicyNoticeQueue>();
        var email = new NoticeDelivery(Guid.NewGuid(), new PolicyChangeId("deploy", 2), "user:ann", "email", "ann@example.com");
        await queue.PlanAsync(email.Change, [email, email with { Id = Guid.NewGuid(), Channel = "in-app" }], default);
        await queue.PlanAsync(email.Change, [email with { Id = Guid.NewGuid() }], default);

        var abandoned = (await queue.LeaseAsync(TimeSpan.Zero, default)).ShouldNotBeNull();
        var failed = (await queue.LeaseAsync(TimeSpan.FromHours(1), default)).ShouldNotBeNull();
        failed.ShouldBe(email with { Attempts = 2 });
        await queue.CompleteAsync(abandoned, "Too late", TimeSpan.Zero, default);
        (await queue.LeaseAsync(TimeSpan.Zero, default)).ShouldBeNull();

        await queue.CompleteAsync(failed, "The mail server is unavailable.", TimeSpan.Zero, default);
        await queue.RemoveOldAsync(TimeSpan.Zero, default);
        var sent = (await queue.LeaseAsync(TimeSpan.Zero, default)).ShouldNotBeNull();
        await queue.CompleteAsync(sent, failure: null, retryAfter: null, default);
        (await queue.LeaseAsync(TimeSpan.Zero, default)).ShouldBeNull();
    }
}
