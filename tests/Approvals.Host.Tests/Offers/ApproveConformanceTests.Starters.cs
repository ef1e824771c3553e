using System.Net;

namespace Approvals.Host.Tests.Offers;

// Every place with an Approve button says who is excluded from voting.
public sealed partial class ApproveConformanceTests
{
    [Theory]
    [InlineData("user:octocat", "No known person is excluded from voting. Starters that matched nobody when the request was created: ")]
    [InlineData("user:root", "Excluded from voting: root@example.com. Starters that matched nobody when the request was created: ")]
    public async Task Excluded_people_and_unmatched_starters_are_shown(string initiator, string sentence)
    {
        var body = new { title = "Deploy", approvers = Ann, initiator, alsoStartedBy = (string[])["user:<b>hubot"] };
        var id = await places.CreateAsAsync(await places.CreateKeyAsync(), body);

        List<string> texts = [await places.ReadPageAsync("/approvals/" + id)];
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            output.OffersApprove.ShouldBeTrue($"{place}: {output.Text}");
            texts.Add(place == ApprovePlaces.Slack ? WebUtility.HtmlDecode(output.Text) : output.Text);
        }

        foreach (var text in texts)
        {
            text.ShouldContain(sentence);
            text.ShouldContain("<b>hubot.");
        }
    }
}
