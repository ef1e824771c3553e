using Approvals.Channels.Email;
using Approvals.Testing;
using MailKit.Security;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Email;

public sealed class SmtpSessionPoolTests
{
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task Session_that_cannot_be_opened_leaves_its_place_to_the_next_mail()
    {
        var opened = 0;
        await using var sessions = new SmtpSessionPool((_, _) => throw new IOException($"attempt {++opened}"), most: 1, TimeProvider.System);
        for (var attempt = 1; attempt <= 3; attempt++)
            (await Should.ThrowAsync<IOException>(sessions.UseAsync(_ => Task.CompletedTask, default).WaitAsync(Eventually.DefaultDeadline))).Message.ShouldBe($"attempt {attempt}");
    }

    [Fact]
    public async Task Refused_password_is_tried_again_a_few_times_an_hour_however_many_mails_wait()
    {
        var time = new FakeTimeProvider();
        var signIns = 0;
        await using var sessions = new SmtpSessionPool((_, _) => throw Refusal($"535 attempt {++signIns}"), most: 8, time);
        for (var mail = 0; mail < 360; mail++)
        {
            var refused = await Should.ThrowAsync<MailRefusedException>(sessions.UseAsync(_ => Task.CompletedTask, default));
            refused.IsOutage.ShouldBeTrue();
            refused.Message.ShouldBe($"535 attempt {signIns}", "a mail that does not sign in fails for the reason of the last one that did");
            time.Advance(TimeSpan.FromSeconds(10));
        }

        signIns.ShouldBeInRange(12, 16);
    }

    [Fact]
    public async Task After_a_refused_password_one_mail_tries_it_while_the_others_fail()
    {
        var time = new FakeTimeProvider();
        var answer = Task.FromException<SmtpSession>(Refusal("535 first"));
        await using var sessions = new SmtpSessionPool((_, _) => answer, most: 8, time);
        await Should.ThrowAsync<MailRefusedException>(sessions.UseAsync(_ => Task.CompletedTask, default));

        time.Advance(PauseAfterRefusal);
        var second = new TaskCompletionSource<SmtpSession>();
        answer = second.Task;
        var trying = sessions.UseAsync(_ => Task.CompletedTask, default);
        var other = sessions.UseAsync(_ => Task.CompletedTask, default).WaitAsync(Eventually.DefaultDeadline);
        (await Should.ThrowAsync<MailRefusedException>(other)).Message.ShouldBe("535 first");
        trying.IsCompleted.ShouldBeFalse();
        second.SetException(Refusal("535 second"));
        (await Should.ThrowAsync<MailRefusedException>(trying)).Message.ShouldBe("535 second");
    }

    private static MailRefusedException Refusal(string reason) => new(null, reason, new AuthenticationException(reason)) { IsOutage = true };
}
