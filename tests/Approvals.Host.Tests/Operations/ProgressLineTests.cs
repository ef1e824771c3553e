using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;

namespace Approvals.Host.Tests.Operations;

public sealed class ProgressLineTests
{
    [Fact]
    public void Line_is_written_anew_every_second_and_removed_at_the_end()
    {
        const string Shown = "12,345 events verified, about 40,000 events in total";
        var (time, terminal) = (new ManualTime(), new StringWriter());
        var line = new ProgressLine(terminal, time) { Events = 40_000 };

        line.Report(1, "events verified");
        terminal.ToString().ShouldBeEmpty("a short command shows only its result");
        time.Advance(TimeSpan.FromSeconds(1));
        line.Report(12_345, "events verified");
        line.Report(12_346, "events verified");
        terminal.ToString().ShouldBe(Shown);

        line.Clear();
        line.Clear();
        terminal.ToString().ShouldBe($"{Shown}\r{new string(' ', Shown.Length)}\r");
    }
}
