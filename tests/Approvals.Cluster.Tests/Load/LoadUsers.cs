using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Load;

/// <summary>The users of a run. Each approver is in one of three groups. Users cannot see or decide approvals of another company.</summary>
internal sealed class LoadUsers
{
    public const int Teams = 3;

    private const int PerTeam = 6;

    private readonly Dictionary<string, Person> byName = new(StringComparer.Ordinal);

    private readonly string company;

    public LoadUsers(Recorder recorder, string company)
    {
        this.company = company;
        Requesters = [.. Enumerable.Range(0, 4).Select(i => Add(recorder, $"ci-{i}@{company}", [], "requester"))];
        Approvers = [.. Enumerable.Range(0, Teams).SelectMany(team => Enumerable.Range(0, PerTeam).Select(i => Add(recorder, $"p{i}-team{team}@{company}", [GroupOf(team)], "approver")))];
        Operator = Add(recorder, $"olga@{company}", [], "operator");
    }

    public IReadOnlyList<Person> Requesters { get; }

    public IReadOnlyList<Person> Approvers { get; }

    public Person Operator { get; }

    public Person Named(string principal) => byName[principal];

    public string GroupOf(int team) => $"group:team{team}@{company}";

    /// <summary>The members of a team, always in the same order.</summary>
    public IReadOnlyList<Person> Team(int team) => [.. Approvers.Skip(team * PerTeam).Take(PerTeam)];

    /// <summary>Makes the approvers known to the server, because only the silence of a known member counts.</summary>
    public async Task SignInAsync(Func<Endpoint> chooseEndpoint)
    {
        foreach (var approver in Approvers)
            await Eventually.Async(async () => (await approver.GetAsync(chooseEndpoint().Client, "/api/preferences")).Status == 200);
    }

    private Person Add(Recorder recorder, string name, string[] groups, string role)
    {
        recorder.AddActor(new Actor("user:" + name, groups));
        var person = new Person(name, Tokens.Create(name, [role], [.. groups.Select(group => group["group:".Length..])]));
        byName["user:" + name] = person;
        return person;
    }
}
