using System.Globalization;

namespace Approvals.Host.Operations.Commands;

/// <summary>
/// Shows how far a long command is, in one line of the terminal that is written anew every second. A command that ends within the first second shows
/// nothing.
/// </summary>
/// <param name="terminal">Null: nothing is shown.</param>
public sealed class ProgressLine(TextWriter? terminal, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private long writtenAt = time.GetTimestamp();
    private int length;

    /// <summary>About how many events the journal has; 0 when it is not known.</summary>
    public long Events { get; set; }

    /// <summary>May be called as often as there is something to report.</summary>
    /// <param name="what">What <paramref name="count"/> counts.</param>
    public void Report(long count, string what)
    {
        if (terminal is null || time.GetElapsedTime(writtenAt) < Interval)
            return;
        Clear();
        var text = string.Create(CultureInfo.InvariantCulture, $"{count:N0} {what}");
        if (Events > 0)
            text += string.Create(CultureInfo.InvariantCulture, $", about {Events:N0} events in total");
        terminal.Write(text);
        (writtenAt, length) = (time.GetTimestamp(), text.Length);
    }

    /// <summary>Removes the line. Call this before anything else is written.</summary>
    public void Clear()
    {
        if (length > 0)
            terminal!.Write($"\r{new string(' ', length)}\r");
        length = 0;
    }
}
