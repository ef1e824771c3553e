using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests;

/// <summary>Tests that the checker judges a timeout after a comment by the rule of the version that wrote each event.</summary>
[Trait("Gate", "CI")]
public sealed class CommentCheckerTests
{
    private const string Outsider = "user:dora";
    private const int FirstComment = 2;
    private const int SecondComment = 3;
    private const int Timeout = 4;

    [Theory]
    [InlineData(RecordedExample.Ann, "rejected")]
    [InlineData(RecordedExample.Ann, "rejected", 1, FirstComment, SecondComment)]
    [InlineData(Outsider, "approved")]
    [InlineData(Outsider, "approved", 1)]
    public void Comment_of_an_approver_stops_a_timeout_of_this_build(string author, string outcome, params int[] oldVersions) =>
        ShouldAcceptOnly(outcome, author, oldVersions);

    [Theory]
    [InlineData(Timeout)]
    [InlineData(FirstComment, SecondComment, Timeout)]
    public void No_comment_stops_a_timeout_of_the_previous_release(params int[] oldVersions) =>
        ShouldAcceptOnly("approved", RecordedExample.Ann, oldVersions);

    [Theory]
    [InlineData(Outsider, "rejected", FirstComment)]
    [InlineData(Outsider, "rejected", SecondComment)]
    [InlineData(RecordedExample.Requester, "approved", FirstComment)]
    public void After_the_previous_release_stores_a_comment_only_the_requester_is_ignored(string author, string outcome, int oldVersion) =>
        ShouldAcceptOnly(outcome, author, [oldVersion]);

    /// <param name="oldVersions">The versions of the events that the previous release wrote.</param>
    private static void ShouldAcceptOnly(string outcome, string author, int[] oldVersions)
    {
        Check(outcome).ShouldBeEmpty();
        Check(outcome == "approved" ? "rejected" : "approved").ShouldHaveSingleItem().ShouldEndWith($"a timeout was to make it {outcome}");

        IReadOnlyList<string> Check(string actual) => new RecordedExample { TimeoutAction = "approve" }.Created()
            .Comments(author, "Why?")
            .Comments(RecordedExample.Requester, "It is urgent.")
            .Decided(actual, "timeout", at: RecordedExample.Start.AddSeconds(121))
            .With(example => example.Tampering.Add(stored => stored with { Journal = [.. stored.Journal.Select(Mark)] }))
            .Check();

        StoredEvent Mark(StoredEvent row) => row with { IsFromPreviousRelease = oldVersions.Contains(row.Version) };
    }
}
