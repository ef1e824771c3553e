using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Actor.Dsl;
using AkkaWorker;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

/// <summary>Restarts by a supervisor. The conformance suite kills the sample's process.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class AkkaWorkerSampleTests(LiveService service)
{
    [Theory]
    [InlineData(ResultOutcome.Succeeded)]
    [InlineData(ResultOutcome.Failed)]
    public async Task Restarted_actor_resumes_its_request_deploys_once_and_reports(ResultOutcome outcome)
    {
        var asked = new ConcurrentQueue<Guid>();
        using var http = new HttpClient { BaseAddress = new Uri(service.Url) };
        var client = new ApprovalsClient(http, new() { ApiKey = LiveService.ApiKey, OnAsked = (request, _) => asked.Enqueue(request.Id) });
        var deployments = 0;
        Func<string, Task> deploy = _ =>
        {
            deployments++;
            return outcome == ResultOutcome.Succeeded ? Task.CompletedTask : throw new IOException("The disk is full.");
        };
        using var system = ActorSystem.Create("test", "akka.loglevel = OFF");
        var finished = new TaskCompletionSource<Status>(TaskCreationOptions.RunContinuationsAsynchronously);
        var supervisor = system.ActorOf(actor =>
        {
            actor.Strategy = new OneForOneStrategy(_ => Directive.Restart);
            actor.OnPreStart = context =>
                context.ActorOf(Props.Create<DeploymentActor>(client, $"{outcome}", deploy, context.Self), "deployer");
            actor.Receive<Status>((status, _) => finished.SetResult(status));
        });
        await Eventually.Async(() => asked.Count == 1);

        system.ActorSelection(supervisor.Path / "deployer").Tell(Kill.Instance);
        await Eventually.Async(() => asked.Count == 2);
        var id = asked.Distinct().ShouldHaveSingleItem();
        await service.DecideAsync($"{id}");

        (await finished.Task.WaitAsync(Eventually.DefaultDeadline) is Status.Success).ShouldBe(outcome == ResultOutcome.Succeeded);
        deployments.ShouldBe(1);
        (await client.GetAsync(id)).Result.ShouldNotBeNull().Outcome.ShouldBe(outcome);
    }
}
