using System.Text.Json;
using Approvals.Domain.Audit;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Highlights;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Audit;

/// <summary>The verifier of the audit hash chain detects every change. A payload that an erasure removed is valid.</summary>
public sealed class ChainTests
{
    private static readonly IReadOnlyList<JournalRow> CompleteChain = HashChain.Seal("", Given(
        Requested(quorum: 2), Done(Comment(Ann)), Approved(Ann), Approved(Bob), Done(Erase(Operator))).Journal, () => "salt");

    private static readonly (int Version, string Hash) Head = (CompleteChain.Count, CompleteChain[^1].Hash);

    private static List<JournalRow> Changed(int version, Func<JournalRow, JournalRow> change) =>
        [.. CompleteChain.Select(row => row.Version == version ? change(row) : row)];

    /// <summary>Computes all hashes again, as an attacker would do after a change.</summary>
    private static List<JournalRow> WithNewHashes(IEnumerable<JournalRow> rows)
    {
        var previous = HashChain.Genesis;
        var chained = new List<JournalRow>();
        foreach (var row in rows)
        {
            chained.Add(row with { PrevHash = previous, Hash = HashChain.Sha256(previous + row.Record) });
            previous = chained[^1].Hash;
        }

        return chained;
    }

    [Fact]
    public void Complete_chain_is_valid() => ChainVerifier.Fault(CompleteChain, Head).ShouldBeNull();

    [Fact]
    public void Empty_chain_is_valid_unless_a_head_hash_is_given()
    {
        ChainVerifier.Fault([]).ShouldBeNull();
        ChainVerifier.Fault([], Head).ShouldNotBeNull();
    }

    [Fact]
    public void Hash_covers_the_previous_hash_and_the_record_with_the_payload_hash()
    {
        CompleteChain[0].PrevHash.ShouldBe(new string('0', 64));
        CompleteChain[1].PrevHash.ShouldBe(CompleteChain[0].Hash);
        CompleteChain[1].Hash.ShouldBe(HashChain.Sha256(CompleteChain[0].Hash + CompleteChain[1].Record));
        CompleteChain[1].Record.ShouldContain($"\"payloadHash\":\"{HashChain.Sha256(CompleteChain[1].Payload!)}\"");
        HashChain.Sha256("abc").ShouldBe("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    [Fact]
    public void Chain_continues_from_the_hash_of_its_last_row()
    {
        var journal = Given(Requested(quorum: 2), Approved(Ann)).Journal;
        var first = HashChain.Seal("", [journal[0]], () => "a");
        var second = HashChain.Seal(first[0].Hash, [journal[1]], () => "b");
        ChainVerifier.Fault([first[0], second[0]], (2, second[0].Hash)).ShouldBeNull();
    }

    [Fact]
    public void Each_payload_has_its_own_salt()
    {
        var salts = new Queue<string>(["one", "two"]);
        var rows = HashChain.Seal("", Given(Requested(quorum: 2), Approved(Ann)).Journal, salts.Dequeue);
        rows[0].Payload!.ShouldContain("\"salt\":\"one\"");
        rows[1].Payload!.ShouldContain("\"salt\":\"two\"");
    }

    [Fact]
    public void Row_contains_the_scope_of_its_idempotency_key()
    {
        var rows = HashChain.Seal("", Given(Requested(quorum: 2), Done(Approve(Ann) with { Key = Key("k1") })).Journal, () => "salt");
        rows.Select(row => row.IdempotencyKey).ShouldBe([null, "scope-of-k1"]);
    }

    [Fact]
    public void Changed_payload_is_detected() =>
        ChainVerifier.Fault(Changed(2, row => row with { Payload = row.Payload!.Replace("fine", "bad", StringComparison.Ordinal) }))
            .ShouldBe("The payload of version 2 was modified.");

    [Fact]
    public void Changed_record_is_detected() =>
        ChainVerifier.Fault(Changed(3, row => row with { Record = row.Record.Replace("approve", "reject", StringComparison.Ordinal) }))
            .ShouldBe("The hash of version 3 does not match the previous entry.");

    [Fact]
    public void Changed_record_with_a_new_hash_is_detected_at_the_next_row() =>
        ChainVerifier.Fault(Changed(3, row => row with { Record = row.Record + " ", Hash = HashChain.Sha256(row.PrevHash + row.Record + " ") }))
            .ShouldBe("The hash of version 4 does not match the previous entry.");

    [Fact]
    public void Changed_previous_hash_is_detected() =>
        ChainVerifier.Fault(Changed(3, row => row with { PrevHash = HashChain.Genesis })).ShouldNotBeNull();

    [Fact]
    public void Changed_type_or_time_is_detected()
    {
        ChainVerifier.Fault(Changed(3, row => row with { Type = "commented" })).ShouldBe("The record of version 3 belongs to a different entry.");
        ChainVerifier.Fault(Changed(3, row => row with { At = row.At.AddSeconds(1) })).ShouldBe("The record of version 3 belongs to a different entry.");
    }

    [Fact]
    public void Exchanged_rows_with_new_hashes_are_detected() =>
        ChainVerifier.Fault(WithNewHashes([CompleteChain[0], CompleteChain[2] with { Version = 2 }, CompleteChain[1] with { Version = 3 }, CompleteChain[3], CompleteChain[4], CompleteChain[5]]))
            .ShouldBe("The record of version 2 belongs to a different entry.");

    [Fact]
    public void Chain_of_another_approval_is_detected()
    {
        ChainVerifier.Fault(CompleteChain, Head, Id).ShouldBeNull();
        ChainVerifier.Fault(CompleteChain, Head, Guid.NewGuid()).ShouldBe("The record of version 1 belongs to a different approval.");
    }

    [Fact]
    public void Missing_row_is_detected()
    {
        ChainVerifier.Fault([.. CompleteChain.Where(row => row.Version != 3)]).ShouldBe("Version 3 is missing.");
        ChainVerifier.Fault([.. CompleteChain.Skip(1)]).ShouldBe("Version 1 is missing.");
    }

    [Fact]
    public void Missing_row_is_detected_although_all_hashes_are_new() =>
        ChainVerifier.Fault(WithNewHashes(CompleteChain.Where(row => row.Version != 3)), Head).ShouldNotBeNull();

    [Fact]
    public void Missing_last_rows_are_detected_if_the_head_hash_is_given()
    {
        ChainVerifier.Fault([.. CompleteChain.Take(3)]).ShouldBeNull();
        ChainVerifier.Fault([.. CompleteChain.Take(3)], Head).ShouldBe("The hash chain does not end at the approval's current version and hash.");
        ChainVerifier.Fault(CompleteChain, (CompleteChain.Count, HashChain.Genesis)).ShouldBe("The hash chain does not end at the approval's current version and hash.");
        ChainVerifier.Fault(CompleteChain, (CompleteChain.Count + 1, CompleteChain[^1].Hash)).ShouldBe("The hash chain does not end at the approval's current version and hash.");
        ChainVerifier.Fault(CompleteChain, (3, CompleteChain[2].Hash)).ShouldBe("The audit log has events after the approval's current version.");
    }

    [Fact]
    public void First_error_is_reported_if_there_are_several()
    {
        var rows = CompleteChain.Take(5).Select(row => row.Version switch
        {
            2 or 5 => row with { Payload = null },
            4 => row with { Payload = "{}" },
            _ => row,
        }).ToList();
        ChainVerifier.Fault(rows).ShouldBe("The payload of version 2 is missing, and no erasure accounts for it.");
        ChainVerifier.Fault([rows[0], CompleteChain[1], rows[2], rows[3], rows[4]]).ShouldBe("The payload of version 4 was modified.");
        ChainVerifier.Fault([.. Changed(2, row => row with { Payload = "{}" }).Take(3)], Head).ShouldBe("The payload of version 2 was modified.");
    }

    [Fact]
    public void Payload_removed_by_an_erasure_is_valid() =>
        ChainVerifier.Fault([.. CompleteChain.Select(row => row.Type == "erased" ? row : row with { Payload = null })], Head).ShouldBeNull();

    [Fact]
    public void Payload_removed_without_an_erasure_is_detected() =>
        ChainVerifier.Fault([.. CompleteChain.Take(4).Select(row => row.Version == 2 ? row with { Payload = null } : row)])
            .ShouldBe("The payload of version 2 is missing, and no erasure accounts for it.");

    [Fact]
    public void Erasure_does_not_allow_the_removal_of_its_own_payload() =>
        ChainVerifier.Fault(Changed(6, row => row with { Payload = null })).ShouldBe("The payload of version 6, which recorded an erasure, is missing.");

    [Fact]
    public void Erasure_does_not_allow_the_removal_of_the_payload_of_an_earlier_erasure()
    {
        var cancelled = Given(Requested(), Done(Cancel(Rita))).Journal;
        var first = cancelled[^1] with { Version = 3, Event = new Approvals.Domain.ApprovalEvent.Erased([1, 2], "why") };
        var second = first with { Version = 4, Event = new Approvals.Domain.ApprovalEvent.Erased([1, 2, 3], "again") };
        var rows = HashChain.Seal("", [.. cancelled, first, second], () => "salt").Select(row => row.Version < 3 ? row with { Payload = null } : row).ToList();
        ChainVerifier.Fault(rows).ShouldBeNull();
        ChainVerifier.Fault([rows[0], rows[1], rows[2] with { Payload = null }, rows[3]]).ShouldBe("The payload of version 3, which recorded an erasure, is missing.");
    }

    [Fact]
    public void Erasure_allows_only_the_removal_of_earlier_payloads_that_it_names()
    {
        var comment = Given(Requested(), Done(Comment(Ann), Cancel(Rita))).Journal;
        var erased = comment[^1] with { Version = 4, Event = new Approvals.Domain.ApprovalEvent.Erased([1, 4, 5], "why") };
        var rows = HashChain.Seal("", [.. comment, erased, erased with { Version = 5, Event = comment[1].Event }], () => "salt");
        ChainVerifier.Fault([rows[0] with { Payload = null }, rows[1], rows[2], rows[3], rows[4]]).ShouldBeNull();
        ChainVerifier.Fault([rows[0], rows[1] with { Payload = null }, rows[2], rows[3], rows[4]]).ShouldNotBeNull();
        ChainVerifier.Fault([rows[0], rows[1], rows[2], rows[3], rows[4] with { Payload = null }]).ShouldNotBeNull();
    }

    [Theory]
    [InlineData("not json")]
    [InlineData("{}")]
    [InlineData("null")]
    [InlineData("""{"type":"erased","salt":"","event":{}}""")]
    [InlineData("""{"type":"voted","salt":"","event":{}}""")]
    [InlineData("""{"type":"commented","salt":"","event":{"by":"user:ann","text":"x"}}""")]
    public void Erasure_with_an_invalid_payload_is_detected(string payload) =>
        ChainVerifier.Fault(Changed(6, row => row with { Payload = payload })).ShouldBe("The payload of version 6 was modified.");

    [Theory]
    [InlineData("not json")]
    [InlineData("null")]
    public void Invalid_record_is_detected_although_all_hashes_are_new(string record) =>
        ChainVerifier.Fault(WithNewHashes(Changed(2, row => row with { Record = record }))).ShouldBe("The record of version 2 belongs to a different entry.");

    [Fact]
    public void Decision_that_is_not_the_one_in_the_journal_is_detected_also_after_an_erasure()
    {
        const string Different = "The approval's decision does not match the audit log.";
        var approved = JsonSerializer.Serialize(
            ApprovalSnapshot.Of(Given(Requested(quorum: 2), Approved(Ann), Approved(Bob), Done(Erase(Operator))).Approval!), DomainJson.Compact.ApprovalSnapshot);
        var pending = JsonSerializer.Serialize(ApprovalSnapshot.Of(Given(Requested()).Approval!), DomainJson.Compact.ApprovalSnapshot);
        var erased = CompleteChain.Select(row => row.Type == "erased" ? row : row with { Payload = null }).ToList();
        ChainVerifier.DecisionFault(erased, approved).ShouldBeNull();
        ChainVerifier.DecisionFault([CompleteChain[0]], pending).ShouldBeNull();
        ChainVerifier.DecisionFault(erased, approved.Replace("\"outcome\":\"approved\"", "\"outcome\":\"rejected\"", StringComparison.Ordinal)).ShouldBe(Different);
        ChainVerifier.DecisionFault(erased, approved.Replace("\"cause\":\"votes\"", "\"cause\":\"override\"", StringComparison.Ordinal)).ShouldBe(Different);
        ChainVerifier.DecisionFault(erased, pending).ShouldBe(Different);
        ChainVerifier.DecisionFault([CompleteChain[0]], approved).ShouldBe(Different);
        ChainVerifier.DecisionFault(erased, "damaged").ShouldBe("The approval's stored state cannot be read.");
        ChainVerifier.DecisionFault(erased, approved, ("approved", "approved", "votes")).ShouldBeNull();
        ChainVerifier.DecisionFault([CompleteChain[0]], pending, ("pending", null, null)).ShouldBeNull();
        ChainVerifier.DecisionFault(erased, approved, ("rejected", "approved", "votes")).ShouldBe(Different);
        ChainVerifier.DecisionFault(erased, approved, ("approved", "rejected", "votes")).ShouldBe(Different);
        ChainVerifier.DecisionFault(erased, approved, ("approved", "approved", "timeout")).ShouldBe(Different);
        ChainVerifier.DecisionFault([CompleteChain[0]], pending, ("pending", "approved", null)).ShouldBe(Different);
    }

    [Fact]
    public void Approval_that_is_not_the_one_that_its_events_give_is_detected()
    {
        var approval = Given(Requested(quorum: 2), Done(Comment(Ann)), Approved(Ann), Approved(Bob)).Decision() with { HeadHash = CompleteChain[4].Hash };
        var rows = CompleteChain.Take(5).ToList();
        ChainVerifier.ApprovalFault(rows, approval).ShouldBeNull();
        ChainVerifier.ApprovalFault(rows, approval with { Decision = approval.Decision with { Outcome = Outcome.Rejected } }).ShouldBe("The approval's decision does not match the audit log.");
        ChainVerifier.ApprovalFault(rows, approval with { HeadHash = CompleteChain[3].Hash }).ShouldBe("The hash chain does not end at the approval's current version and hash.");
        ChainVerifier.ApprovalFault(rows, approval with { Votes = [approval.Votes[0] with { Comment = "Never said" }, approval.Votes[1]] }).ShouldBe(Different("votes"));
        ChainVerifier.ApprovalFault(rows, approval with { Decision = approval.Decision with { Reason = "Never said" } }).ShouldBe(Different("decision"));
        ChainVerifier.ApprovalFault(rows, approval with { EscalationLevel = 1, Comments = [] }).ShouldBe(Different("comments, escalation level"));
        ChainVerifier.ApprovalFault(rows, approval with { Request = approval.Request with { AutoApprove = new Condition { Path = "amount" } } }).ShouldBe(Different("policy"));
        ChainVerifier.ApprovalFault(rows, approval with { Comments = [approval.Comments[0] with { CouldVote = null }] })
            .ShouldBe(Different("voting rights of commenters"));
        ChainVerifier.ApprovalFault(rows, approval with { Comments = [approval.Comments[0] with { CouldVote = false }] })
            .ShouldBe(Different("voting rights of commenters"));
        var relabeled = approval.Request with { Form = [new FieldFormat("/amount", HighlightKind.Money) { Currency = "JPY" }] };
        ChainVerifier.ApprovalFault(rows, approval with { Request = relabeled }).ShouldBe(Different("form"));

        static string Different(string members) => $"The approval's stored state does not match its events. Fields that differ: {members}.";
    }

    [Theory]
    [InlineData(null)]
    [InlineData(60_000L)]
    public void Changed_or_missing_sign_in_is_detected(long? maxAge)
    {
        var signIn = new SignInProof(SignInMethod.Password, Start);
        var scenario = Given(Requested(Request() with { MaxSignInAgeMs = maxAge }), Approved(Ann with { SignIn = signIn }));
        var rows = HashChain.Seal("", scenario.Journal, () => "salt");
        var approval = scenario.Decision() with { HeadHash = rows[^1].Hash };

        IsValid(signIn).ShouldBeTrue();
        IsValid(signIn with { Method = SignInMethod.Passkey }).ShouldBeFalse();
        IsValid(null).ShouldBeFalse();

        bool IsValid(SignInProof? stored) =>
            ChainVerifier.ApprovalFault(rows, approval with { Votes = [approval.Votes[0] with { SignIn = stored }] }) is null;
    }

    [Fact]
    public void Approval_is_compared_only_with_the_events_that_it_has()
    {
        var pending = Given(Requested(quorum: 2)).Open() with { HeadHash = CompleteChain[0].Hash };
        ChainVerifier.ApprovalFault(CompleteChain, pending).ShouldBeNull();
        ChainVerifier.ApprovalFault([CompleteChain[0]], pending with { Version = 2 }).ShouldNotBeNull();
    }

    [Fact]
    public void Approval_with_an_event_of_a_newer_version_is_no_fault()
    {
        var chain = WithNewHashes(Changed(2, row => row with { Type = "applauded", Record = row.Record.Replace("commented", "applauded", StringComparison.Ordinal) }).Take(2));
        var approval = Given(Requested(quorum: 2), Done(Comment(Ann))).Open() with { HeadHash = chain[^1].Hash };
        ChainVerifier.ApprovalFault(chain, approval).ShouldBeNull();
    }

    [Theory]
    [InlineData("""{"type":"commented","salt":"","event":[]}""")]
    [InlineData("""{"type":"applauded","salt":"","event":{}}""")]
    public void Approval_with_an_event_that_cannot_be_read_is_detected(string payload)
    {
        var comment = CompleteChain[1];
        var record = comment.Record.Replace(HashChain.Sha256(comment.Payload!), HashChain.Sha256(payload), StringComparison.Ordinal);
        var chain = WithNewHashes([CompleteChain[0], comment with { Payload = payload, Record = record }]);
        var approval = Given(Requested(quorum: 2), Done(Comment(Ann))).Open() with { HeadHash = chain[^1].Hash };
        ChainVerifier.ApprovalFault(chain, approval).ShouldBe("The audit log contains an event that this server version cannot read.");
    }

    [Fact]
    public void Approval_whose_first_event_is_not_its_request_is_detected()
    {
        var chain = HashChain.Seal("", [Given(Requested(), Done(Comment(Ann))).Journal[1] with { Version = 1 }], () => "salt");
        ChainVerifier.ApprovalFault(chain, Given(Requested()).Open() with { HeadHash = chain[0].Hash })
            .ShouldBe("The audit log contains an event that this server version cannot read.");
    }

    [Fact]
    public void Erased_approval_is_compared_by_its_decision()
    {
        var approval = Given(Requested(quorum: 2), Done(Comment(Ann)), Approved(Ann), Approved(Bob), Done(Erase(Operator))).Decision() with { HeadHash = CompleteChain[^1].Hash };
        var rows = CompleteChain.Select(row => row.Type == "erased" ? row : row with { Payload = null }).ToList();
        ChainVerifier.ApprovalFault(rows, approval).ShouldBeNull();
        ChainVerifier.ApprovalFault(rows, approval with { Decision = approval.Decision with { Cause = Cause.Override } }).ShouldNotBeNull();
    }

    [Fact]
    public void Second_decision_in_the_journal_does_not_replace_the_first()
    {
        var (rejected, approved) = (Given(Requested(), Rejected(Ann)), Given(Requested(), Approved(Ann)));
        var rows = HashChain.Seal("", [.. rejected.Journal, approved.Journal[^1] with { Version = rejected.Journal.Count + 1 }], () => "salt");
        ChainVerifier.DecisionFault(rows, JsonSerializer.Serialize(ApprovalSnapshot.Of(approved.Approval!), DomainJson.Compact.ApprovalSnapshot)).ShouldNotBeNull();
    }

    [Fact]
    public void Record_contains_no_personal_data() =>
        CompleteChain.ShouldAllBe(row => !row.Record.Contains("ann") && !row.Record.Contains("rita") && !row.Record.Contains("Looks fine"));
}
