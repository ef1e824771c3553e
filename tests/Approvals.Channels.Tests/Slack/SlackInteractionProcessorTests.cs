using Approvals.Channels.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Participants;
using Approvals.Testing;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Slack;

public sealed class SlackInteractionProcessorTests
{
    [Fact]
    public async Task Interaction_that_Slack_does_not_answer_ends_after_30_seconds()
    {
        await using var slack = await Receiver.StartAsync();
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        slack.Answer = context =>
        {
            context.RequestAborted.Register(() => ended.TrySetResult());
            return Never.Async(context.RequestAborted);
        };
        var options = new SlackOptions { BotToken = FakeSlack.Token, SigningSecret = FakeSlack.Secret, BaseUrl = slack.Url };
        var api = new SlackApi(options, HttpClients.Factory());
        using var cache = new MemoryCache(new MemoryCacheOptions());
        var directory = new SlackUserDirectory(api, cache);
        var queue = new SlackInteractionQueue(cache);
        var time = new FakeTimeProvider();
        // The handler looks the person up first, so this test needs none of its other dependencies.
        var handler = new SlackInteractionHandler(
            options, api, directory, null!, null!, null!, null!, null!, Messages.Links, null!,
            NullLogger<SlackInteractionHandler>.Instance);
        using var worker = new SlackInteractionProcessor(queue, handler, time, NullLogger<SlackInteractionProcessor>.Instance);
        queue.TryEnqueue(new SlackInteraction.BlockAction("payload", "U0ANN", Verdict.Approve, new SlackQuestion(Guid.NewGuid(), 1, new SlackReference("D0ANN", "1")))
        {
            Trigger = "trigger",
        }, out _).ShouldBeTrue();
        await worker.StartAsync(CancellationToken.None);
        await Eventually.Async(() => slack.Calls.Count == 1);

        time.Advance(TimeSpan.FromSeconds(29));
        ended.Task.IsCompleted.ShouldBeFalse();
        time.Advance(TimeSpan.FromSeconds(1));
        await ended.Task.WaitAsync(Eventually.DefaultDeadline);
        await worker.StopAsync(CancellationToken.None);
    }
}
