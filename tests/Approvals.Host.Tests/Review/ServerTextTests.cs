using Approvals.Web.Components;

namespace Approvals.Host.Tests.Review;

public sealed class ServerTextTests
{
    [Fact]
    public void Requests_and_times_are_found_and_no_text_is_lost()
    {
        var id = Guid.NewGuid();
        var text = $"Wait while request {id} is running, until 2027-01-05T11:57:23.182Z. 2027-13-45T00:00:00Z is no time.";

        var parts = ServerTextPart.Split(text).ToList();

        string.Concat(parts.Select(part => part.Text)).ShouldBe(text);
        parts.Select(part => part.RequestId).OfType<Guid>().ShouldBe([id]);
        parts.Select(part => part.Time).OfType<DateTimeOffset>().ShouldBe([new DateTimeOffset(2027, 1, 5, 11, 57, 23, 182, TimeSpan.Zero)]);
    }
}
