using System.Text.Json;
using Akka.Actor;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace AkkaWorker;

/// <summary>Deploys one build once it is approved, sends a <see cref="Status"/> to a listener, and stops.</summary>
public sealed class DeploymentActor : ReceiveActor, IDisposable
{
    private readonly CancellationTokenSource stopping = new();
    private readonly IApprovalsClient client;
    private readonly string build;
    private readonly Func<string, Task> deploy;
    private readonly IActorRef listener;

    public DeploymentActor(IApprovalsClient client, string build, Func<string, Task> deploy, IActorRef listener)
    {
        this.client = client;
        this.build = build;
        this.deploy = deploy;
        this.listener = listener;
        Receive<Status.Success>(Finish);
        // After a restart, the cancelled wait of the previous instance arrives here.
        Receive<Status.Failure>(failure => failure.Cause is OperationCanceledException, _ => { });
        Receive<Status.Failure>(Finish);
    }

    public void Dispose() => stopping.Dispose();

    /// <summary>Runs again after every restart. The resume key finds the same request, so the actor needs no journal.</summary>
    protected override void PreStart()
    {
        var request = new CreateApproval { Title = $"Deploy build {build}", Context = JsonSerializer.SerializeToElement(new { build }) };
        _ = client.RunAsync(request, (_, _) => deploy(build), resumeKey: $"deploy-{build}", stopping.Token)
            .PipeTo(Self, success: () => new Status.Success(build));
    }

    /// <summary>Ends the wait. The request stays pending.</summary>
    protected override void PostStop() => stopping.Cancel();

    private void Finish(Status status)
    {
        listener.Tell(status);
        Context.Stop(Self);
    }
}
