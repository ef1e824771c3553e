using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Approvals.Domain.Tests.Policy;

public sealed class AssignmentTests
{
    /// <param name="People">For each person, the indexes of the rules that this person can vote for.</param>
    /// <param name="Places">For each rule, how many people it needs.</param>
    private sealed record Case(IReadOnlyList<IReadOnlyList<int>> People, IReadOnlyList<int> Places)
    {
        public override string ToString() => $"[{string.Join(" ", People.Select(rules => string.Join(',', rules)))}] into [{string.Join(',', Places)}]";
    }

    private static Arbitrary<Case> Cases() => Arb.From(
        from rules in Gen.Choose(1, 5)
        from places in Gen.Choose(1, 3).ListOf(rules)
        from count in Gen.Choose(0, 8)
        from people in Gen.Choose(0, (1 << rules) - 1).ListOf(count)
        select new Case([.. people.Select(fits => (IReadOnlyList<int>)[.. Enumerable.Range(0, rules).Where(rule => (fits >> rule & 1) == 1)])], [.. places]));

    [Fact]
    public void Assignment_is_the_best_of_all_possible_ones_and_fills_earlier_rules_first() =>
        Prop.ForAll(Cases(), one => Assignment.Fill(one.People, one.Places).ShouldBe(BestOf(one), one.ToString())).CheckSeeded(Rounds.Of(1_000));

    [Fact]
    public void Assignment_fills_as_many_places_as_the_algorithm_that_assigns_one_by_one() =>
        Prop.ForAll(Cases(), one => Assignment.Fill(one.People, one.Places).Sum().ShouldBe(AssignedOneByOne(one).Sum(), one.ToString())).CheckSeeded(Rounds.Of(1_000));

    public static TheoryData<string, int[][], int[], int[]> Known => new()
    {
        { "nobody", [], [2, 1], [0, 0] },
        { "somebody who fits nowhere", [[]], [1], [0] },
        { "one person, one place", [[0]], [1], [1] },
        { "more people than places", [[0], [0], [0]], [2], [2] },
        { "more places than people", [[0]], [3], [1] },
        { "the first in line gives way", [[0, 1], [0]], [1, 1], [1, 1] },
        { "a chain of three gives way", [[0, 1], [1, 2], [0], [1]], [1, 1, 1], [1, 1, 1] },
        { "the earlier rule comes first", [[0, 1]], [1, 1], [1, 0] },
        { "alike people give way together", [[0, 1], [0, 1], [0, 1], [0], [0]], [3, 2], [3, 2] },
        { "a rule that nobody meets disturbs no other", [[1], [1, 2]], [5, 1, 1], [0, 1, 1] },
        { "two circles that share nobody", [[0, 1], [0, 1], [2, 3], [2]], [1, 1, 1, 1], [1, 1, 1, 1] },
        { "places of the first rule are left to those who fit only there", [[0], [0, 1], [0, 1]], [1, 2], [1, 2] },
    };

    [Theory]
    [MemberData(nameof(Known))]
    public void Assignment_of_a_known_case_is_as_expected(string name, int[][] people, int[] places, int[] filled) => Assignment.Fill(people, places).ShouldBe(filled, name);

    [Theory]
    [InlineData("disjoint")]
    [InlineData("everybody everywhere")]
    [InlineData("a chain")]
    [InlineData("at random")]
    public void Largest_allowed_policy_is_evaluated_with_bounded_work(string shape) => Rounds.Run(Rounds.Seed(), seed =>
    {
        var request = Request(stages: StagesOf(shape, seed), rejections: 500);
        var before = GC.GetAllocatedBytesForCurrentThread();
        Reachability.IsReachable(request);
        var approval = Decider.Decide(Id, null, Create(request), Start).After!;
        var voter = new Caller(request.Stages[0].Rules[0].From[0], [], Roles.Approver);
        Decider.Decide(Id, approval, Approve(voter), Start).Changed.ShouldBeTrue();
        AvailableActions.Of(approval, voter, Start).Approve.IsOpen.ShouldBeTrue();
        // Allocated bytes measure the work, because every search for an assignment allocates. The largest shape needs about 1 MB.
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBeLessThan(3_000_000, shape);
    });

    private static IReadOnlyList<Stage> StagesOf(string shape, int seed)
    {
        var random = new Random(seed);
        return shape switch
        {
            "disjoint" => Stages(20, 5, (stage, rule) => [.. Enumerable.Range(0, 5).Select(i => $"u{stage}-{rule}-{i}")]),
            "everybody everywhere" => Stages(5, 5, (_, _) => [.. Enumerable.Range(0, 20).Select(i => $"u{i}")], min: _ => 1),
            "a chain" => Stages(10, 20, (stage, rule) => [$"u{stage * 20 + rule}", $"u{stage * 20 + rule + 1}"]),
            _ => Stages(10, 10, (_, _) => [.. Enumerable.Range(0, 5).Select(_ => $"u{random.Next(200)}").Distinct()]),
        };
    }

    private static IReadOnlyList<Stage> Stages(int stages, int rules, Func<int, int, string[]> names, Func<int, int>? min = null) =>
        [.. Enumerable.Range(0, stages).Select(stage => new Stage(null, [.. Enumerable.Range(0, rules).Select(rule =>
            new Rule([.. names(stage, rule).Select(Principal.User)], min?.Invoke(rule) ?? 1))]))];

    /// <summary>
    /// Tries all assignments, person by person. Returns the one that fills the most places and, among equal ones, fills the earlier rules first. Assignments that fill
    /// the same places go on as one, because there are thousands of them.
    /// </summary>
    private static int[] BestOf(Case one)
    {
        // Each text has a digit for each rule: how many of its places are filled.
        HashSet<string> assignments = [new string('0', one.Places.Count)];
        foreach (var rules in one.People)
        {
            assignments.UnionWith(assignments
                .SelectMany(filled => rules.Where(rule => filled[rule] - '0' < one.Places[rule]).Select(rule => $"{filled[..rule]}{(char)(filled[rule] + 1)}{filled[(rule + 1)..]}"))
                .ToList());
        }

        return [.. assignments.MaxBy(filled => (filled.Sum(count => count - '0'), filled))!.Select(count => count - '0')];
    }

    /// <summary>The algorithm before this one: it assigns one person after the other, and can move people who already have a place.</summary>
    private static int[] AssignedOneByOne(Case one)
    {
        var assigned = one.Places.Select(_ => new List<int>()).ToArray();
        for (var person = 0; person < one.People.Count; person++)
            TryAssign(person, new bool[one.Places.Count]);
        return [.. assigned.Select(rule => rule.Count)];

        bool TryAssign(int person, bool[] visited)
        {
            foreach (var rule in one.People[person].Where(rule => !visited[rule]))
            {
                visited[rule] = true;
                if (assigned[rule].Count < one.Places[rule])
                {
                    assigned[rule].Add(person);
                    return true;
                }

                for (var i = 0; i < assigned[rule].Count; i++)
                {
                    if (!TryAssign(assigned[rule][i], visited))
                        continue;
                    assigned[rule][i] = person;
                    return true;
                }
            }

            return false;
        }
    }
}
