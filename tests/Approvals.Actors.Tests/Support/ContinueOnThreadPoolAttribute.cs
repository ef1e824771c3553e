using System.Reflection;
using Xunit.Sdk;

namespace Approvals.Actors.Tests.Support;

/// <summary>
/// Runs the continuations of a test on the thread pool. Without a synchronization context, xUnit starts a thread for each continuation, and
/// <see cref="TestDispatcher"/> cannot wait for such a thread.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class ContinueOnThreadPoolAttribute : BeforeAfterTestAttribute
{
    public override void Before(MethodInfo methodUnderTest) =>
        SynchronizationContext.SetSynchronizationContext(SynchronizationContext.Current ?? new SynchronizationContext());
}
