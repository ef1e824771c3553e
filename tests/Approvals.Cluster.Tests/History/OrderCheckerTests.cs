using System.Globalization;
using Approvals.Cluster.Tests.History.Checks;

namespace Approvals.Cluster.Tests.History;

/// <summary>Shows that the order check can fail. Each step is a word and the number of a request. A lower number is older.</summary>
public sealed class OrderCheckerTests
{
    private static readonly Guid[] Requests = [Guid.NewGuid(), Guid.NewGuid()];

    [Theory]
    [InlineData("start0 start1", "had not ended")]
    [InlineData("start0 start1 result0", "had not ended")]
    [InlineData("start0 result0 start0 start1", "had not ended")]
    [InlineData("start0 result0 start0 result0 blocked1", "was not in progress")]
    [InlineData("start1 result1 start0", "started after the newer")]
    [InlineData("start0 result0 start1 start0", "started after the newer")]
    [InlineData("start0 result0 blocked1", "was not in progress")]
    [InlineData("start0 release1 blocked1", "was not in progress")]
    [InlineData("blocked1", "was not in progress")]
    [InlineData("start0 superseded1", "nothing newer had started")]
    public void Checker_finds_each_planted_fault(string steps, string found) => Check(steps).ShouldHaveSingleItem().ShouldContain(found);

    [Theory]
    [InlineData("start0 blocked1 result0 start1")]
    [InlineData("start0 blocked1 release1 start1")]
    [InlineData("start0 result0 start0 blocked1 result0 start1")]
    [InlineData("start1 superseded0")]
    [InlineData("unanswered0 start0 result0 blocked1")]
    public void Checker_accepts_each_valid_history(string steps) => Check(steps).ShouldBeEmpty();

    private static IEnumerable<string> Check(string steps) => OrderCheck.Of(Requests, [.. steps.Split(' ').Select(OperationOf)]);

    private static Operation OperationOf(string step, int index)
    {
        var start = new Operation
        {
            Number = index,
            Verb = Verb.Start,
            Person = "user:ci",
            Approval = Requests[int.Parse(step[^1..], CultureInfo.InvariantCulture)],
            Invoked = 2 * index,
            Completed = (2 * index) + 1,
            End = End.Ok,
        };
        return step[..^1] switch
        {
            "result" => start with { Verb = Verb.ReportResult },
            "release" => start with { Verb = Verb.ReleaseRun, Argument = Requests[0].ToString() },
            "blocked" => start with { End = End.Fail, Code = "in-progress", Running = Requests[0] },
            "superseded" => start with { End = End.Fail, Code = "superseded" },
            "unanswered" => start with { End = End.Unknown },
            _ => start,
        };
    }
}
