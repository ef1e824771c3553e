using System.Diagnostics.Tracing;

namespace Approvals.Actors.Tests.Support;

/// <summary>
/// The dispatcher of tests in virtual time. It runs actors on the thread pool and keeps account of every work item, so that a test can drain it.
/// </summary>
/// <remarks>
/// A private queue for mailboxes would miss the continuations that actors wait for: Akka's journal, channels and <c>Parallel.ForEachAsync</c> always
/// use the thread pool. The runtime raises an event when a work item is queued and when a thread takes it. It raises none when the item ends, but it
/// then resets the name of the thread. The account does not include real timers, so a test must await a result that depends on one.
/// </remarks>
public sealed class TestDispatcher : EventListener
{
    /// <summary>Moves Akka's dispatchers from their dedicated threads to the thread pool.</summary>
    public const string Settings = """
        akka.actor.default-dispatcher.executor = thread-pool-executor
        akka.actor.internal-dispatcher.executor = thread-pool-executor

        """;

    private const string BusyThreadName = "Test work";

    /// <summary>Enough polls for <see cref="idleThreads"/> to settle before it is trusted.</summary>
    private const int IdlePollsBeforeReset = 200;
    private const EventKeywords ThreadPoolEvents = (EventKeywords)2;

    private static TestDispatcher? current;

    private readonly Lock gate = new();

    /// <summary>The IDs of the queued work items. An ID is a hash code, so it can occur more than once.</summary>
    private readonly List<long> queued = [];
    private readonly HashSet<Thread> workers = [];
    private volatile bool isListening;

    /// <summary>The lowest number of active pool threads seen so far: the draining thread, and those that the test runner blocks permanently.</summary>
    private int idleThreads = int.MaxValue;

    public TestDispatcher()
    {
        // The thread pool notices a new listener only when a thread starts to look for work.
        WaitUntil(
            () =>
            {
                ThreadPool.QueueUserWorkItem(static _ => { });
                return isListening;
            },
            "The thread pool raises no events.");
        current = this;
    }

    /// <summary>Completes when no work is queued or running, including work that other work has started.</summary>
    public static async Task DrainAsync()
    {
        var dispatcher = current ?? throw new InvalidOperationException($"The test must be in the collection '{InVirtualTime.Name}'.");
        // The caller may be running inside a work item that has more to do after the caller returns.
        await Task.Yield();
        var idlePolls = 0;
        WaitUntil(() => dispatcher.IsDrained(ref idlePolls), "The work does not end.");
    }

    /// <summary>Drains the dispatcher, and then asserts the condition.</summary>
    public static async Task ExpectAsync(Func<bool> condition, string because)
    {
        await DrainAsync();
        condition().ShouldBeTrue(because);
    }

    public override void Dispose()
    {
        current = null;
        base.Dispose();
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "System.Diagnostics.Eventing.FrameworkEventSource")
            EnableEvents(eventSource, EventLevel.Verbose, ThreadPoolEvents);
    }

    /// <summary>Runs synchronously on the thread that queues or takes the work item.</summary>
    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        lock (gate)
        {
            switch (eventData)
            {
                case { EventName: "ThreadPoolEnqueueWork", Payload: [long id] }:
                    queued.Add(id);
                    isListening = true;
                    break;
                case { EventName: "ThreadPoolDequeueWork", Payload: [long id] }:
                    queued.Remove(id);
                    Thread.CurrentThread.Name = BusyThreadName;
                    workers.Add(Thread.CurrentThread);
                    break;
            }
        }
    }

    private static void WaitUntil(Func<bool> condition, string failure)
    {
        using var deadline = new CancellationTokenSource(Patience.Deadline);
        var spinner = default(SpinWait);
        while (!condition())
        {
            if (deadline.IsCancellationRequested)
                throw new TimeoutException(failure);
            spinner.SpinOnce(sleep1Threshold: 100);
        }
    }

    private bool IsDrained(ref int idlePolls)
    {
        lock (gate)
        {
            if (workers.Any(worker => worker != Thread.CurrentThread && worker.Name == BusyThreadName))
                return false;
            // A thread that waits for a task can take it out of the queue and run it inline, which raises no event. The pool's own counts reveal that.
            if (IsPoolIdle() && ++idlePolls >= IdlePollsBeforeReset)
                queued.Clear();
            return queued.Count == 0;
        }
    }

    private bool IsPoolIdle()
    {
        var pending = ThreadPool.PendingWorkItemCount;
        ThreadPool.GetMaxThreads(out var max, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        idleThreads = Math.Min(idleThreads, max - available);
        return pending == 0 && max - available == idleThreads;
    }
}
