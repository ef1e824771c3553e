using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>A kind of approval request: its policy, and the users who may act on it.</summary>
internal sealed record RequestKind(string Kind, object Policy, IReadOnlyList<Person> Voters)
{
    /// <summary>
    /// Together, the kinds cover every way to decide an approval: votes of users and groups, stages, too few remaining approvers, timeout, escalation
    /// and auto-approval.
    /// </summary>
    public static RequestKind Pick(LoadUsers users, Random random)
    {
        var team = random.Next(3);
        var members = users.Team(team);
        var group = users.GroupOf(team);
        var (ann, bob) = (members[random.Next(3)], members[3 + random.Next(3)]);
        var other = users.Team((team + 1) % 3);
        return random.Next(12) switch
        {
            0 => new("auto", new { approvers = new[] { group }, autoApprove = new { all = new[] { new { path = "/costUsd", op = "lt", value = 100 } } } }, members),
            1 => new("people", new { approvers = new[] { Name(ann), Name(bob) }, requireMinApprovers = 2, requireMinRejections = 2, timeoutMs = (long?)null }, [ann, bob]),
            2 => new("stages", new { stages = new object[] { Stage("first", group, 1), Stage("second", users.GroupOf((team + 1) % 3), 1) } }, [.. members, .. other]),
            3 => new("both", new { stages = new object[] { new { name = "one", rules = new[] { new { from = new[] { group }, min = 1 }, new { from = new[] { group, Name(other[0]) }, min = 1 } } } } }, [.. members, other[0]]),
            4 or 5 => new("soon", new { approvers = new[] { group }, requireMinApprovers = 4, timeoutMs = random.Next(1500, 9000), timeoutAction = random.Next(2) == 0 ? "reject" : "approve" }, members),
            6 => new("escalates", new
            {
                approvers = new[] { Name(ann) },
                timeoutMs = random.Next(2000, 6000),
                timeoutAction = "escalate",
                escalation = new[] { new { afterMs = random.Next(500, 1500), to = new[] { Name(bob) } } },
            }, [ann]),
            7 => new("one", new { approvers = new[] { group } }, members),
            _ => new("two", new { approvers = new[] { Name(ann), Name(bob), users.GroupOf((team + 2) % 3) }, requireMinApprovers = 2 }, [ann, bob, .. users.Team((team + 2) % 3)]),
        };
    }

    /// <summary>A request on which no client acts, so that it times out.</summary>
    public static RequestKind Unattended(LoadUsers users, Random random) =>
        new("unattended", new { approvers = new[] { users.GroupOf(0) }, timeoutMs = random.Next(1500, 9000), timeoutAction = "reject" }, []);

    private static string Name(Person person) => "user:" + person.Name;

    private static object Stage(string name, string from, int min) => new { name, rules = new[] { new { from = new[] { from }, min } } };
}
