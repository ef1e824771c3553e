using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests;

public sealed class ReceiptTests
{
    private const string Context = """{"build":4711,"environment":"production"}""";
    private static readonly SignedReceipt Signed = SignedReceipt.Make();

    [Fact]
    public void Receipt_contains_the_decision_and_the_votes()
    {
        var receipt = Receipt.Verify(Signed.Text, Signed.KeySet);
        receipt.ApprovalId.ShouldBe(SignedReceipt.Id);
        (receipt.Outcome, receipt.Cause).ShouldBe((ApprovalStatus.Approved, "votes"));
        receipt.Votes.ShouldHaveSingleItem().ShouldBe(new ReceiptVote("user:ann", null, Verdict.Approve, DateTimeOffset.Parse("2026-01-31T09:30:00Z", null), "api", 0));
        receipt.Audit.ShouldBe(new ReceiptHead(3, "ab"));
        Receipt.Verify(Signed.Text + "\n", Signed.KeySet).ApprovalId.ShouldBe(SignedReceipt.Id);
    }

    [Fact]
    public void Receipt_is_about_the_approved_context_only()
    {
        var receipt = Receipt.Verify(Signed.Text, Signed.KeySet);
        receipt.IsAbout(JsonElement.Parse(Context)).ShouldBeTrue();
        receipt.IsAbout(JsonElement.Parse("""{ "environment": "production", "build": 4711.0 }""")).ShouldBeTrue();
        receipt.IsAbout(JsonElement.Parse("""{"build":4712,"environment":"production"}""")).ShouldBeFalse();
    }

    [Fact]
    public void Receipt_approves_only_its_own_request_and_context_and_only_when_it_was_approved()
    {
        var receipt = Receipt.Verify(Signed.Text, Signed.KeySet);
        var context = JsonElement.Parse(Context);
        receipt.Approves(SignedReceipt.Id, context).ShouldBeTrue();
        receipt.Approves(Guid.NewGuid(), context).ShouldBeFalse();
        receipt.Approves(SignedReceipt.Id, JsonElement.Parse("{}")).ShouldBeFalse();
        (receipt with { Outcome = ApprovalStatus.Rejected }).Approves(SignedReceipt.Id, context).ShouldBeFalse();
        (receipt with { Outcome = ApprovalStatus.Cancelled }).Approves(SignedReceipt.Id, context).ShouldBeFalse();
    }

    [Fact]
    public void Receipt_approves_nothing_after_its_time()
    {
        var (receipt, context, now) = (Receipt.Verify(Signed.Text, Signed.KeySet), JsonElement.Parse(Context), TimeProvider.System.GetUtcNow());
        (receipt with { ValidUntil = now.AddHours(1) }).Approves(SignedReceipt.Id, context).ShouldBeTrue();
        (receipt with { ValidUntil = now }).Approves(SignedReceipt.Id, context).ShouldBeFalse();
    }

    [Fact]
    public void Worker_that_names_a_policy_accepts_only_the_votes_of_people_under_it()
    {
        var receipt = Receipt.Verify(Signed.Text, Signed.KeySet) with { Policy = new PolicyReference("production", 3) };
        var vote = receipt.Votes.Single();
        Approves(receipt).ShouldBeTrue();
        foreach (var cause in (string[])[DecisionCauses.Auto, DecisionCauses.Timeout, DecisionCauses.Override, "allowance"])
            Approves(receipt with { Cause = cause }).ShouldBeFalse(cause);
        Approves(receipt with { Cause = DecisionCauses.Allowance, Votes = [], Allowance = new ReceiptAllowance(Guid.NewGuid(), ["user:ann"]) }).ShouldBeFalse("nobody has seen this request");
        Approves(receipt with { Policy = new PolicyReference("staging", 3) }).ShouldBeFalse();
        Approves(receipt with { Policy = null }).ShouldBeFalse("the requester chose the rules");
        Approves(receipt with { Votes = [vote with { By = "service:scanner" }] }).ShouldBeFalse("no person voted");
        Approves(receipt with { Votes = [vote with { Verdict = Verdict.Reject }, vote with { By = "service:scanner" }] }).ShouldBeFalse("the person rejected");
        Approves(receipt with { ValidUntil = DateTimeOffset.UnixEpoch }).ShouldBeFalse();
        Approves(receipt with { Outcome = ApprovalStatus.Rejected }).ShouldBeFalse();
        Should.Throw<ArgumentException>(() => (receipt with { Policy = null }).Approves(SignedReceipt.Id, JsonElement.Parse(Context), null!));

        static bool Approves(Receipt receipt) => receipt.Approves(SignedReceipt.Id, JsonElement.Parse(Context), "production");
    }

    [Fact]
    public void Receipt_says_who_asked_and_under_which_policy()
    {
        var signed = SignedReceipt.Make(
            fields: """ "requester":"service:ci","initiator":"user:bob","workflowId":"w","jobId":null,"policy":{"name":"production","version":3},"validUntil":"2026-01-31T10:30:00.000Z",""");
        var receipt = Receipt.Verify(signed.Text, signed.KeySet);
        (receipt.Requester, receipt.Initiator, receipt.WorkflowId, receipt.JobId).ShouldBe(("service:ci", "user:bob", "w", null));
        receipt.Policy.ShouldBe(new PolicyReference("production", 3));
        receipt.ValidUntil.ShouldBe(new DateTimeOffset(2026, 1, 31, 10, 30, 0, TimeSpan.Zero));
    }

    [Fact]
    public void Receipt_with_any_random_change_is_refused() =>
        Testing.Rounds.Each(Testing.Rounds.Of(1000), seed => Should.Throw<ReceiptException>(() => Receipt.Verify(Changed(Signed.Text, new Random(seed)), Signed.KeySet)));

    [Fact]
    public void Receipt_with_another_algorithm_an_extension_or_another_key_is_refused()
    {
        foreach (var header in new[] { """{"alg":"none","kid":"KID"}""", """{"alg":"HS256","kid":"KID"}""", """{"alg":"ES256","kid":"KID","crit":["exp"]}""", """{"alg":"ES256"}""", """{"alg":"ES256","kid":"other"}""", "[]", "{" })
            Should.Throw<ReceiptException>(() => Receipt.Verify(SignedReceipt.Make(header).Text, Signed.KeySet));
        Should.Throw<ReceiptException>(() => Receipt.Verify(Signed.Text, SignedReceipt.Make().KeySet)).Message.ShouldContain("does not contain the key");
        foreach (var set in new[] { "{}", "[]", "nonsense", """{"keys":[7]}""", Signed.KeySet.Replace("\"x\":\"", "\"x\":\"AA", StringComparison.Ordinal) })
            Should.Throw<ReceiptException>(() => Receipt.Verify(Signed.Text, set));
    }

    /// <summary>Replaces, removes or doubles one character, or reverses the order of the parts.</summary>
    private static string Changed(string text, Random random)
    {
        const string Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.=";
        while (true)
        {
            var at = random.Next(text.Length);
            var changed = random.Next(4) switch
            {
                0 => text.Remove(at, 1),
                1 => text.Insert(at, text[at].ToString()),
                2 => string.Join('.', text.Split('.').Reverse()),
                _ => text[..at] + Letters[random.Next(Letters.Length)] + text[(at + 1)..],
            };
            if (changed != text)
                return changed;
        }
    }
}
