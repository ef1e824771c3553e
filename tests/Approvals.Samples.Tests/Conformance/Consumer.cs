namespace Approvals.Samples.Tests.Conformance;

/// <summary>A program that acts on an approval. The suite finds every subclass by reflection; see README.md in this folder.</summary>
internal abstract class Consumer
{
    /// <summary>The consumer's row in the result table.</summary>
    public abstract string Name { get; }

    /// <summary>The sample folders and exported adapters that this consumer exercises, named as in README.md.</summary>
    public virtual IReadOnlyList<string> Covers => [];

    /// <summary>Whether the consumer needs a third-party workflow engine. CI runs all other consumers.</summary>
    public virtual bool NeedsEngine => false;

    /// <summary>Whether the action waits for a second request too if <see cref="Trial.HasSibling"/> is set.</summary>
    public virtual bool WaitsForSiblings => false;

    /// <summary>Whether the consumer must create a new request when its approval has expired, as a workflow does.</summary>
    public virtual bool AsksAgainAfterExpiry => false;

    /// <summary>Whether the consumer keeps trying while the server is down, instead of refusing.</summary>
    public virtual bool WaitsOutOutages => false;

    /// <summary>Whether the consumer can wait for a freeze that begins after the decision. One that cannot must refuse.</summary>
    public virtual bool CanWait => true;

    /// <summary>Whether the consumer learns of the decision from a webhook, instead of asking the server.</summary>
    public virtual bool ReceivesWebhooks => false;

    /// <summary>Whether the consumer collects its approval. One that does not must ask again whenever it starts.</summary>
    public virtual bool Collects => !Replays;

    /// <summary>Whether the consumer names its step, so that it acts again on the same approval whenever it starts.</summary>
    public virtual bool Replays => false;

    /// <summary>Whether a user can give the consumer a concurrency value. It must then keep the order of runs.</summary>
    public virtual bool TakesConcurrency => true;

    /// <summary>Whether a restarted consumer continues with the request of the same <see cref="Trial.Name"/>.</summary>
    public virtual bool Resumes => false;

    /// <summary>Whether the consumer gets its action only at its start, so that a change needs a restart.</summary>
    public virtual bool ChangesOnRestart => false;

    public static IReadOnlyList<Consumer> Discover() =>
    [
        .. typeof(Consumer).Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(Consumer)) && type is { IsAbstract: false, IsNested: false })
            .Select(type => (Consumer)Activator.CreateInstance(type)!),
    ];

    /// <summary>The reason why a scenario cannot apply to this consumer; null if it applies.</summary>
    public virtual string? WhyNot(Scenario scenario) => null;

    /// <summary>Runs once before the scenarios, to set up what they share.</summary>
    public virtual Task StartAsync() => Task.CompletedTask;

    /// <summary>Runs once after the scenarios, even if <see cref="StartAsync"/> failed.</summary>
    public virtual Task StopAsync() => Task.CompletedTask;

    /// <summary>Requests approval for an action that creates <see cref="Trial.Marker"/>, and returns after acting or refusing.</summary>
    public abstract Task<Ending> RunAsync(Trial trial);

    /// <summary>Whether this is the consumer's deliberate refusal to act. It must be false for a success and for a crash.</summary>
    public abstract bool IsRefusal(Ending ending);

    /// <summary>Plays a scenario and throws if the consumer fails it. Override it only if the consumer runs inside the server.</summary>
    public virtual Task VerifyAsync(ConformanceServer server, Scenario scenario) => ScenarioScript.PlayAsync(server, this, scenario);
}
