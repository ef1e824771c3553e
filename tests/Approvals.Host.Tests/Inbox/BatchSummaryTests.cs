using Approvals.Domain;
using Approvals.Domain.Inputs;
using Approvals.Http.Addresses;
using Approvals.Testing;
using Approvals.Web.Inbox;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Inbox;

/// <summary>What the page says after a decision on several requests.</summary>
public sealed class BatchSummaryTests
{
    private static readonly Approval Pending = Play(Some.Create());
    private static readonly Approval Decided = Play(Some.Create(Some.Request(min: 1)), Some.Approve(Some.Ann));

    [Fact]
    public async Task Vote_with_an_unknown_outcome_is_not_counted_as_undone() =>
        (await RenderAsync(new BatchEntryResult("1", Decided, null), new BatchEntryResult("2", Pending, null) { IsUnknown = true }))
            .ShouldSatisfyAllConditions(
                html => html.ShouldContain("1 request decided. Your vote couldn&#x27;t be confirmed for 1 request."),
                html => html.ShouldContain("check whether your vote was recorded"),
                html => html.ShouldNotContain("No vote was recorded"));

    [Fact]
    public async Task Vote_that_others_have_to_join_is_not_called_a_decision() =>
        (await RenderAsync(new BatchEntryResult("1", Pending, null), new BatchEntryResult("2", Pending, null)))
            .ShouldSatisfyAllConditions(
                html => html.ShouldContain("<p>2 votes recorded, waiting on other approvers.</p>"),
                html => html.ShouldNotContain("decided"));

    [Theory]
    [InlineData(InputType.Number, "Has values to choose. Review this request individually.")]
    [InlineData(InputType.Text, null)]
    public void Request_with_an_optional_value_that_a_vote_would_fix_is_left_out(InputType type, string? obstacle)
    {
        var request = Some.Request() with { Inputs = [new InputDefinition { Name = "limit", Type = type }] };

        BatchItem.ObstacleOf(Play(Some.Create(request))).ShouldBe(obstacle);
    }

    private static Approval Play(params ApprovalCommand[] commands) => CommandReplay.Play(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow(), commands);

    private static async Task<string> RenderAsync(params BatchEntryResult[] results)
    {
        await using var services = new ServiceCollection().AddLogging().AddSingleton(new Links(null, () => [])).BuildServiceProvider();
        await using var renderer = new HtmlRenderer(services, services.GetRequiredService<ILoggerFactory>());
        var parameters = ParameterView.FromDictionary(new Dictionary<string, object?>(StringComparer.Ordinal) { [nameof(BatchSummary.Results)] = results });
        return await renderer.Dispatcher.InvokeAsync(async () => (await renderer.RenderComponentAsync<BatchSummary>(parameters)).ToHtmlString());
    }
}
