using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>What a consumer gets for one run: its own address of the server, requester and folder.</summary>
internal sealed class Trial(ConformanceServer server, string name, string url, string token, CancellationToken stopping)
{
    /// <summary>The word that marks the sibling's request. Put it in that request's title or context, and nowhere in the other.</summary>
    public const string Sibling = "sibling";

    /// <summary>A name that no other trial has, for titles and for the IDs of runs and threads.</summary>
    public string Name => name;

    /// <summary>The server's address. Every call of the consumer must go here.</summary>
    public string Url => url;

    /// <summary>The API key of <see cref="Requester"/>.</summary>
    public string Token => token;

    public string Requester => "service:" + name;

    /// <summary>An empty folder that is deleted after the trial.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("approvals-trial-").FullName;

    /// <summary>The file that the action creates.</summary>
    public string Marker => Path.Combine(Folder, "marker");

    /// <summary>Whether the consumer must make a second request, marked with <see cref="Sibling"/>, and wait for both.</summary>
    public bool HasSibling { get; init; }

    /// <summary>Where the webhooks about this trial's requests go. They are signed with <see cref="LiveService.WebhookSecret"/>.</summary>
    public string? WebhookUrl { get; set; }

    /// <summary>Cancelled when the scenario is over. <see cref="Consumer.RunAsync"/> must then return or throw.</summary>
    public CancellationToken Stopping => stopping;

    public LiveService Service => server.Service;

    /// <summary>The variables that connect a program with this trial.</summary>
    public (string Name, string Value)[] Variables =>
    [
        ("APPROVALS_URL", Url),
        ("APPROVALS_TOKEN", Token),
        ("MARKER", Marker),
        ("SIBLING", HasSibling ? Sibling : ""),
    ];

    /// <summary>Starts a program in the folder <c>samples</c>, with <see cref="Variables"/>.</summary>
    public Sample Start(string program, string[] arguments, params (string Name, string Value)[] environment) =>
        Sample.Start(Service, program, arguments, [.. Variables, .. environment]);

    /// <summary>Starts a program like <see cref="Start"/> and waits for its end.</summary>
    public Task<Ending> RunAsync(string program, string[] arguments, params (string Name, string Value)[] environment) =>
        EndOfAsync(Start(program, arguments, environment));

    /// <summary>Waits for the end of a program and disposes of it.</summary>
    public async Task<Ending> EndOfAsync(Sample program)
    {
        await using (program)
        {
            try
            {
                var exitCode = await program.ExitAsync(Timeout.InfiniteTimeSpan).WaitAsync(Stopping);
                return new Ending(exitCode, program.Output);
            }
            catch (OperationCanceledException stopped)
            {
                throw new OperationCanceledException($"The program was still running. Its output:\n{program.Output}", stopped);
            }
        }
    }
}
