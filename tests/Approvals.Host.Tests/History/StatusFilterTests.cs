using Approvals.Api.Reading;
using Approvals.Domain.Preferences;
using Approvals.Web.History;
using Microsoft.AspNetCore.Http;

namespace Approvals.Host.Tests.History;

public sealed class StatusFilterTests
{
    [Fact]
    public void Every_combination_of_the_API_parameters_has_an_option_that_selects_the_same_requests()
    {
        var combinations =
            from status in HistoryQuery.Statuses.Keys.Append("")
            from effective in HistoryQuery.EffectiveStatuses.Keys.Append("")
            from cause in HistoryQuery.Causes.Keys.Append("")
            select (status, effective, cause);
        foreach (var (status, effective, cause) in combinations)
        {
            var linked = Read($"status={status}&effectiveStatus={effective}&cause={cause}");

            linked.Unread.ShouldBeEmpty();
            linked.Filter.Status.ShouldBe(HistoryQuery.Statuses.GetValueOrDefault(status));
            linked.Filter.EffectiveStatus.ShouldBe(HistoryQuery.EffectiveStatuses.GetValueOrDefault(effective));
            linked.Filter.Cause.ShouldBe(HistoryQuery.Causes.GetValueOrDefault(cause));
            var selected = linked.Status.Options().Single(option => option.Value == linked.Status.Value);
            Read("status=" + selected.Value).CsvAddress().ShouldBe(linked.CsvAddress());
        }
    }

    [Theory]
    [InlineData("status=pending", "")]
    [InlineData("status=approved,", "")]
    [InlineData("status=approved,rejected", "")]
    [InlineData("status=timeout&cause=votes", "votes")]
    public void Invalid_status_is_reported_and_ignored(string query, string applied)
    {
        var view = Read(query);

        view.Unread.ShouldHaveSingleItem().Name.ShouldBe("status");
        view.Status.Value.ShouldBe(applied);
    }

    private static HistoryView Read(string query)
    {
        var request = new DefaultHttpContext().Request;
        request.Path = "/history";
        request.QueryString = new QueryString("?" + query);
        return HistoryView.Read(request, 50, NamedTimeZone.Utc);
    }
}
