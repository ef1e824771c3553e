using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.History;

/// <summary>Tests how the checker judges a timeout after a comment.</summary>
public sealed class CommentCheckerTests
{
    [Theory]
    [InlineData(RecordedExample.Ann, "rejected")]
    [InlineData("user:dora", "approved")]
    public void Only_the_comment_of_an_approver_stops_a_timeout(string author, string outcome)
    {
        Check(outcome).ShouldBeEmpty();
        Check(outcome == "approved" ? "rejected" : "approved").ShouldHaveSingleItem().ShouldEndWith($"a timeout was to make it {outcome}");

        IReadOnlyList<string> Check(string actual) => new RecordedExample { TimeoutAction = "approve" }.Created()
            .Comments(author, "Why?")
            .Comments(RecordedExample.Requester, "It is urgent.")
            .Decided(actual, "timeout", at: RecordedExample.Start.AddSeconds(121))
            .Check();
    }
}
