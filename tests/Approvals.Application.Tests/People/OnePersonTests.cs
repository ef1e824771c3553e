using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.People;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Support;
using Approvals.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Approvals.Application.Tests.People;

/// <summary>
/// Random people whose names, addresses and groups change, and who act through every door, on one approval. Nobody counts twice, approves their own request or
/// inherits a vote, and nobody else is kept from voting: <see cref="NaiveIdentities"/> says who is who.
/// </summary>
[Trait("Tier", "CI")]
public sealed class OnePersonTests
{
    private static readonly int Histories = Rounds.Of(1_000);

    private static readonly Gen<Move> AnyMove =
        from kind in Gen.Choose(0, 11)
        from who in Gen.Choose(0, History.People - 1)
        from what in Gen.Choose(0, 7)
        from door in Gen.Choose(0, 3)
        select new Move(kind, who, what, door);

    private static readonly Gen<Plan> AnyPlan =
        from starter in Gen.Choose(0, History.People - 1)
        from byService in Gen.Choose(0, 1)
        from asked in Gen.Choose(0, 7).ListOf(3)
        from withGroup in Gen.Choose(0, 1)
        from before in AnyMove.ListOf(6)
        from after in AnyMove.ListOf(25)
        select new Plan(starter, byService == 1, [.. asked], withGroup == 1, [.. before], [.. after]);

    [Fact]
    public void Nobody_counts_twice_or_approves_their_own_or_inherits_a_vote()
    {
        var (wrong, clear) = (new List<string>(), 0);
        Prop.ForAll(AnyPlan.ToArbitrary(), plan =>
        {
            var history = new History(plan);
            if (history.FindFault() is { } fault)
                wrong.Add(fault);
            clear += history.ClearVotes;
        }).CheckSeeded(Histories, () =>
        {
            // The shortest is the easiest to understand.
            wrong.MinBy(fault => fault.Length).ShouldBeNull($"{wrong.Count} histories went wrong");
            clear.ShouldBeGreaterThan(Histories / 10, "votes that had to count, because nobody else ever had a name of the voter");
        });
    }

    internal sealed record Move(int Kind, int Who, int What, int Door);

    /// <param name="Asked">Names and addresses that the request asks.</param>
    internal sealed record Plan(int Starter, bool IsByService, int[] Asked, bool AsksGroup, Move[] Before, Move[] After);

    /// <summary>One company, one approval, and what happens to both.</summary>
    private sealed class History
    {
        public const int People = 4;

        private static readonly DateTimeOffset Start = new(2026, 1, 31, 12, 0, 0, TimeSpan.Zero);
        private static readonly Principal Group = Principal.Group("release");

        private readonly Plan plan;
        private readonly NaiveIdentities identities = new();
        private readonly PersonDirectory directory;

        /// <summary>The name and the address that the company gives each person now. No two people have the same.</summary>
        private readonly int[] names = [0, 1, 2, 3];
        private readonly int[] addresses = [0, 1, 2, 3];
        private readonly bool[] isMember = [true, false, true, false];

        /// <summary>What the browser of each person keeps from the last sign-in, however old it is.</summary>
        private readonly ShownPerson?[] sessions = new ShownPerson?[People];

        /// <summary>Who voted, and who delegated to whom, as the door knew them at that time.</summary>
        private readonly List<(Principal By, string Actor, int At, Principal[] Shown)> votes = [];
        private readonly List<Made> delegations = [];

        private readonly List<string> steps = [];

        private int minute;
        private int created;
        private string starter = "";
        private Approval? approval;

        public History(Plan plan)
        {
            this.plan = plan;
            directory = new MemoryPersonStore(() => Now).NewDirectory();
        }

        /// <summary>How many votes the service had no reason to refuse.</summary>
        public int ClearVotes { get; private set; }

        private DateTimeOffset Now => Start.AddMinutes(minute);

        /// <summary>The steps until something went wrong; null if nothing did.</summary>
        public string? FindFault()
        {
            try
            {
                Array.ForEach(plan.Before, Play);
                Ask();
                Array.ForEach(plan.After, Play);
                return null;
            }
            catch (ShouldAssertException wrong)
            {
                return string.Join('\n', steps.Append(wrong.Message));
            }
        }

        private static string NameOf(int number) => $"user:{(number < 4 ? $"name{number}" : $"address{number - 4}@example.com")}";

        private void Ask()
        {
            minute++;
            var caller = plan.IsByService ? new Caller(Principal.Service("ci"), [], Roles.Requester) : CallerAt(plan.Starter, door: 0) with { Roles = Roles.Requester };
            (created, starter) = (minute, plan.IsByService ? NameOf(names[plan.Starter]) : ActorAt(plan.Starter, 0));
            var request = new ApprovalRequest
            {
                Title = "Deploy",
                ContextHash = "sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a",
                Requester = caller.Name,
                Initiator = plan.IsByService ? Principal.Parse(NameOf(names[plan.Starter])) : null,
                // So many that the votes never decide, because only who votes is tested here. The group cannot run out of people.
                Stages = [new Stage(null, [new Rule([.. plan.Asked.Select(asked => Principal.Parse(NameOf(asked))).Append(plan.AsksGroup ? Group : Principal.Group("nobody")).Distinct()], 100)])],
                RequireMinRejections = 100,
            };
            steps.Add($"{minute}: {caller.Name} ({starter}) asks {string.Join(", ", request.Stages[0].Rules[0].From)}");
            approval = Decide(new ApprovalCommand.Create(caller, request, MinimumPolicy.None)).After;
        }

        private void Play(Move move)
        {
            minute++;
            switch (move.Kind)
            {
                case 0:
                    GiveAway(names, move);
                    break;
                case 1:
                    GiveAway(addresses, move);
                    break;
                case 2:
                    isMember[move.Who] = !isMember[move.Who];
                    break;
                case 3 or 4:
                    CallerAt(move.Who, door: 0);
                    break;
                case 5 when approval is not null:
                    Retract(move);
                    break;
                case 6 or 7 when approval is not null:
                    Delegate(move);
                    break;
                case 8 when approval is not null:
                    Revoke(move);
                    break;
                case > 8 when approval is not null:
                    Vote(move);
                    break;
            }
        }

        /// <summary>A name goes to another person, and whoever had it gets that one's.</summary>
        /// <remarks>Because chance seldom leaves one name in the sessions of two people, half of these moves sign the one in before and the other after.</remarks>
        private void GiveAway(int[] held, Move move)
        {
            var (before, signsIn) = (Array.IndexOf(held, move.What % People), move.Door < 2);
            if (signsIn)
                CallerAt(before, door: 1);
            (held[move.Who], held[before]) = (held[before], held[move.Who]);
            if (!signsIn)
                return;
            minute++;
            CallerAt(move.Who, door: 0);
        }

        private void Vote(Move move)
        {
            var (caller, actor) = (CallerAt(move.Who, move.Door), ActorAt(move.Who, move.Door));
            var result = Decide(new ApprovalCommand.CastVote(caller, Verdict.Approve));
            Log(caller, actor, "votes", result);
            var hasVoted = votes.Exists(vote => Is(actor, vote.Actor, vote.At));
            var hasDelegated = delegations.Exists(delegation => Is(actor, delegation.Actor, delegation.At));
            var mayVote = !IsStarter(actor) && !hasVoted && !hasDelegated && HasVote(actor, move.Who);
            if (mayVote && IsAsked(actor, move.Who) && !SharesName(actor))
                ClearVotes++;
            if (result.Changed)
            {
                mayVote.ShouldBeTrue($"{actor} voted at {minute} as {caller.Self}: starter {IsStarter(actor)}, voted {hasVoted}, delegated {hasDelegated}, asked {HasVote(actor, move.Who)}");
                var vote = result.After!.Votes[^1];
                Principal[] shown = move.Door < 2 ? [.. sessions[move.Who]!.Names] : [caller.Self];
                votes.SelectMany(standing => standing.Shown).Intersect(shown).ShouldBeEmpty("two votes were cast with credentials that show one name");
                votes.Add((vote.By, actor, minute, shown));
                result.After.Votes.Select(standing => standing.By).ShouldBeUnique();
            }
            else if (mayVote && IsAsked(actor, move.Who))
            {
                SharesName(actor).ShouldBeTrue($"{actor} may vote at {minute} as {caller.Self}: {result.Refusal}");
            }

            approval = result.After;
        }

        private void Retract(Move move)
        {
            var (caller, actor) = (CallerAt(move.Who, move.Door), ActorAt(move.Who, move.Door));
            var result = Decide(new ApprovalCommand.RetractVote(caller));
            Log(caller, actor, "retracts", result);
            foreach (var gone in votes.Where(vote => result.After!.Votes.All(standing => standing.By != vote.By)).ToList())
            {
                Is(actor, gone.Actor, gone.At).ShouldBeTrue($"{actor} took back the vote of {gone.Actor}");
                votes.Remove(gone);
            }

            approval = result.After;
        }

        private void Delegate(Move move)
        {
            var (caller, actor) = (CallerAt(move.Who, move.Door), ActorAt(move.Who, move.Door));
            var to = Principal.Parse(NameOf(move.What));
            var result = Decide(new ApprovalCommand.Delegate(caller, to, null) { ToPerson = Wait(directory.FindAsync(to, default)) });
            Log(caller, actor, $"delegates to {to}", result);
            if (result.Changed)
            {
                var receiver = identities.OwnerOf(to.Text, minute);
                receiver.ShouldNotBe(actor, "a vote went to the delegator under another name");
                IsStarter(receiver).ShouldBeFalse("a vote went to who started the request");
                votes.Exists(vote => Is(actor, vote.Actor, vote.At)).ShouldBeFalse("somebody delegated after voting");
                delegations.Add(new Made(result.After!.Delegations[^1].From, actor, receiver, minute, IsAsked(actor, move.Who)));
                LeadsBack(actor).ShouldBeFalse("the delegations lead in a circle");
            }

            approval = result.After;
        }

        private void Revoke(Move move)
        {
            var (caller, actor) = (CallerAt(move.Who, move.Door), ActorAt(move.Who, move.Door));
            var result = Decide(new ApprovalCommand.RevokeDelegation(caller));
            Log(caller, actor, "revokes", result);
            foreach (var gone in delegations.Where(made => result.After!.DelegationFrom(made.From) is null).ToList())
            {
                Is(actor, gone.Actor, gone.At).ShouldBeTrue($"{actor} revoked the delegation of {gone.Actor}");
                delegations.Remove(gone);
            }

            approval = result.After;
        }

        /// <summary>True if the request asks the person by a name that is theirs now and was when it was made, by a group, or by somebody's delegation.</summary>
        private bool HasVote(string actor, int who) =>
            IsAsked(actor, who) || delegations.Exists(made => made.HasOwn && OwnerNow(EndOf(made, [.. delegations.Where(other => other != made)])) == actor);

        private bool IsAsked(string actor, int who) => (plan.AsksGroup && isMember[who])
            || plan.Asked.Select(NameOf).Any(name => identities.OwnerOf(name, minute) == actor && identities.OwnerOf(name, created) == actor);

        private bool IsStarter(string actor) => Is(actor, starter, created);

        private bool Is(string actor, string recorded, int at) => actor == PersonOf(recorded, at);

        /// <summary>A name alone that was written down before anybody had it belongs to the first who has it.</summary>
        private string PersonOf(string recorded, int at) => IsKnown(recorded) ? recorded : identities.OwnerOf(recorded, at);

        /// <summary>What was delegated to a name alone is nobody's while the name is not with the first who had it.</summary>
        private string OwnerNow(string person) => identities.OwnerOf(person, 0) == identities.OwnerOf(person, minute) ? identities.OwnerOf(person, 0) : "nobody";

        /// <summary>
        /// True if the delegations end where they began. Those count that were made between known people: whoever delegated under a name that turns out to be another one
        /// of theirs gets the vote back by revoking.
        /// </summary>
        private bool LeadsBack(string person)
        {
            var left = delegations.FindAll(made => IsKnown(made.Actor) && IsKnown(made.To));
            return left.Find(made => made.Actor == person) is { } own && EndOf(own, [.. left.Where(other => other != own)]) == person;
        }

        private static bool IsKnown(string person) => person.StartsWith("subject", StringComparison.Ordinal);

        /// <summary>
        /// To whom the vote was passed on at last, as it was written. Whoever passed it on did so for good, even if the name under which they did it is somebody else's now.
        /// Somebody may have delegated under two names when nobody could know that they are one person. Then each delegation stands.
        /// </summary>
        /// <param name="left">The delegations that were not followed yet.</param>
        private string EndOf(Made made, List<Made> left)
        {
            while (left.Find(next => PersonOf(next.Actor, next.At) == PersonOf(made.To, made.At)) is { } next)
            {
                left.Remove(next);
                made = next;
            }

            return made.To;
        }

        private bool SharesName(string actor)
        {
            var own = identities.NamesOf(actor);
            return votes.Select(vote => (vote.Actor, vote.By)).Concat(delegations.Select(made => (made.Actor, By: made.From)))
                .Append((starter, approval!.Request.Initiator ?? approval.Request.Requester))
                .Concat(delegations.Select(made => (made.To, By: made.From)))
                .Where(other => other.Item1 != actor)
                .Any(other => own.Contains(other.Item2.Text) || identities.NamesOf(other.Item1).Overlaps(own));
        }

        /// <summary>The person as the door knows them: a subject, or for Slack and mail the owner of the address.</summary>
        private string ActorAt(int who, int door) => door < 2 ? $"subject{who}" : identities.OwnerOf(NameOf(4 + addresses[who]), minute);

        /// <param name="door">0: a new token, 1: a page with whatever the browser has, 2: Slack, 3: the link of a mail.</param>
        private Caller CallerAt(int who, int door)
        {
            Principal[] groups = isMember[who] ? [Group] : [];
            if (door >= 2)
            {
                var address = Principal.Parse(NameOf(4 + addresses[who]));
                var person = Wait(directory.FindAsync(address, default));
                return new Caller(address, groups, Roles.Approver, door == 2 ? Channel.Slack : Channel.Email) { Person = person };
            }

            if (door == 0 || sessions[who] is null)
            {
                sessions[who] = new ShownPerson
                {
                    Issuer = "https://id.example.com",
                    Subject = $"subject{who}",
                    Name = Principal.Parse(NameOf(names[who])),
                    Addresses = [Principal.Parse(NameOf(4 + addresses[who]))],
                    AsOf = Now,
                };
                steps.Add($"{minute}: subject{who} shows {string.Join(", ", sessions[who]!.Names)}");
                identities.Show(minute, $"subject{who}", sessions[who]!.Names.Select(name => name.Text));
            }

            var shown = sessions[who]!;
            return new Caller(shown.Name, groups, Roles.Approver, door == 0 ? Channel.Api : Channel.Web) { Person = Wait(directory.IdentifyAsync(shown, default)) };
        }

        private void Log(Caller caller, string actor, string does, DecisionResult result) => steps.Add(
            $"{minute}: {caller.Self} ({actor}, {string.Join(", ", caller.Groups)}) by {caller.Channel} {does}: {(result.Changed ? "done" : result.Refusal?.Detail ?? "no change")}");

        private DecisionResult Decide(ApprovalCommand command) => Decider.Decide(new Guid(1, 0, 0, new byte[8]), approval, command, Now);

        private static T Wait<T>(ValueTask<T> done) => done.AsTask().GetAwaiter().GetResult();
    }

    /// <param name="HasOwn">True if the delegator was asked, and did not only pass on what others had delegated.</param>
    private sealed record Made(Principal From, string Actor, string To, int At, bool HasOwn);
}
