using Akka.Actor;
using Akka.TestKit;

namespace Approvals.Actors.Tests.Support;

internal static class ProbeExtensions
{
    /// <summary>Expects this message as the next one, and returns its sender.</summary>
    public static IActorRef ExpectMsgFrom<T>(this TestProbe probe, T message)
    {
        probe.ExpectMsg(message);
        return probe.LastSender;
    }

    /// <summary>Drains the dispatcher, and then asserts that no message has arrived.</summary>
    public static Task ShouldHaveNoMessageAsync(this TestKitBase probe) => TestDispatcher.ExpectAsync(() => !probe.HasMessages, "an unexpected message has arrived");
}
