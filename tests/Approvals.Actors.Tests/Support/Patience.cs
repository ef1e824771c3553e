namespace Approvals.Actors.Tests.Support;

/// <summary>Real-time limits that only keep a broken test from hanging. A busy machine can exceed the default limits.</summary>
internal static class Patience
{
    public const string Settings = """
        akka.logger-startup-timeout = 60s
        akka.actor.creation-timeout = 60s
        akka.test.single-expect-default = 60s
        akka.test.startup-timeout = 60s
        approvals.journal.circuit-breaker.call-timeout = 60s

        """;

    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    /// <summary>Raises the limits that the actors measure in real time.</summary>
    public static ActorOptions Apply(ActorOptions? options = null)
    {
        options ??= new ActorOptions();
        (options.AskTimeout, options.AppendTimeout) = (Deadline, Deadline);
        return options;
    }
}
