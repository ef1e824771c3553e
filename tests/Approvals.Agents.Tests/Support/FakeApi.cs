using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Requests;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Domain.Json;

namespace Approvals.Agents.Tests.Support;

/// <summary>Keeps approvals in memory. A short wait returns at once, as if its time were over; one of minutes ends with the decision.</summary>
internal sealed partial class FakeApi : IApprovalApi
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, JsonObject> keys = new(StringComparer.Ordinal);
    private readonly HashSet<Guid> collected = [];

    private readonly Dictionary<string, string> sent = new(StringComparer.Ordinal);
    private TaskCompletionSource decided = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public List<JsonObject> Approvals { get; } = [];

    /// <summary>The bodies that were sent, also those that were refused.</summary>
    public List<JsonObject> Bodies { get; } = [];

    /// <summary>The idempotency keys that were sent, in the order of <see cref="Bodies"/>.</summary>
    public List<string> Keys { get; } = [];

    /// <summary>The exceptions that the next waits throw.</summary>
    public Queue<ApprovalsException> WaitFailures { get; } = new();

    /// <summary>The exceptions that the next starts throw.</summary>
    public Queue<ApprovalsException> StartFailures { get; } = new();

    /// <summary>The keys of all starts, including refused ones.</summary>
    public List<string> RunKeys { get; } = [];

    /// <summary>How often an approval was read outside a wait.</summary>
    public int Reads { get; private set; }

    /// <summary>Runs at the start of each wait.</summary>
    public Action? BeforeWait { get; set; }

    public DateTimeOffset? Deadline { get; set; }

    /// <summary>Until when approvals count. After that a request that is made again is refused as expired.</summary>
    public DateTimeOffset? ValidUntil { get; set; }

    /// <summary>Whether a policy sets what happens at the time-out.</summary>
    public bool SetsTimeoutAction { get; set; }

    public ApprovalsException? Refusal { get; set; }

    /// <summary>How many more requests get the <see cref="Refusal"/>.</summary>
    public int Refusals { get; set; } = int.MaxValue;

    /// <summary>What people decide during a wait, by the context; null: nothing.</summary>
    public Func<string, string?> Decision { get; set; } = _ => null;

    /// <summary>The answer to a create waits for it.</summary>
    public Task CreateAnswered { get; set; } = Task.CompletedTask;

    /// <summary>What decides.</summary>
    public string Cause { get; set; } = "votes";

    /// <summary>Whether another process is told the next decision first.</summary>
    public bool IsOvertaken { get; set; }

    /// <summary>Decides all pending approvals so far.</summary>
    public void Decide(string outcome, Action<JsonObject>? change = null)
    {
        lock (gate)
        {
            foreach (var approval in Approvals.Where(approval => approval["status"]!.GetValue<string>() == "pending"))
                Decide(approval, outcome, change);
        }
    }

    public async Task<Approval> CreateAsync(JsonObject body, string idempotencyKey, CancellationToken cancellationToken)
    {
        var approval = Create(body, idempotencyKey);
        await CreateAnswered;
        return approval;
    }

    private Approval Create(JsonObject body, string idempotencyKey)
    {
        lock (gate)
        {
            Bodies.Add(body.DeepClone().AsObject());
            Keys.Add(idempotencyKey);
            if (SetsTimeoutAction && body.ContainsKey("timeoutAction"))
                throw Failures.Of("policy-violation", "The policy sets this.", errors: new Dictionary<string, string[]>(StringComparer.Ordinal) { ["timeoutAction"] = ["Set by the policy."] });
            if (keys.TryGetValue(idempotencyKey, out var found) && found["status"]!.GetValue<string>() == "approved" && ValidUntil <= TimeProvider.System.GetUtcNow())
                throw Failures.Of("expired", "The approval has expired.");
            if (!keys.TryGetValue(idempotencyKey, out var approval) || collected.Contains(IdOf(approval)))
            {
                keys[idempotencyKey] = approval = new JsonObject
                {
                    ["id"] = Guid.NewGuid(),
                    ["version"] = 1,
                    ["revision"] = 1,
                    ["status"] = "pending",
                    ["requester"] = "service:agent",
                    ["title"] = body["title"]!.DeepClone(),
                    ["context"] = body["context"]?.DeepClone(),
                    ["contextHash"] = HashOf(body["context"]),
                    ["deadline"] = Deadline,
                    ["progress"] = new JsonObject { ["approved"] = 0, ["required"] = 1, ["waitingOn"] = new JsonArray() },
                    ["votes"] = new JsonArray(),
                };
                Approvals.Add(approval);
                sent[idempotencyKey] = body.ToJsonString();
            }
            else if (sent[idempotencyKey] != body.ToJsonString())
            {
                throw Failures.Of("idempotency-key-reused", "Used with another body.", approval: Read(approval));
            }

            // The request was stored, and only its answer is lost.
            return Refusal is null || Refusals-- <= 0 ? Read(approval) : throw Refusal;
        }
    }

    public Task<Approval> GetAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (gate)
            Reads++;
        return Task.FromResult(Read(id));
    }

    public async Task<Approval> WaitAsync(Guid id, TimeSpan limit, CancellationToken cancellationToken)
    {
        BeforeWait?.Invoke();
        var change = decided.Task;
        lock (gate)
        {
            if (WaitFailures.TryDequeue(out var failure))
                throw failure;
            if (Find(id) is var approval && Decision(approval["context"]?.ToJsonString() ?? "") is { } outcome)
                Decide(approval, outcome, null);
        }

        if (limit >= TimeSpan.FromMinutes(1) && Read(id).Status == ApprovalStatus.Pending)
            await change.WaitAsync(cancellationToken);
        return Read(id);
    }

    public Task<Approval> WaitForCommentAsync(Approval pending, TimeSpan limit, CancellationToken cancellationToken) =>
        WaitAsync(pending.Id, limit, cancellationToken);

    public Task<Approval> CancelAsync(Guid id, string? reason, CancellationToken cancellationToken) =>
        Task.FromResult(Cancel(id, reason, reasonCode: null));

    public Task<Approval> WithdrawAsync(Guid id, string reason, CancellationToken cancellationToken) =>
        Task.FromResult(Cancel(id, reason, ReasonCodes.Withdrawn));

    public Task<Approval> StartAsync(Guid id, string runKey, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            RunKeys.Add(runKey);
            if (StartFailures.TryDequeue(out var failure))
                throw failure;
            var approval = Read(id);
            if (approval.EffectiveStatus != EffectiveStatus.Approved)
                throw Failures.Of(approval.Revoked is null ? "expired" : "revoked", "The approval is not valid.");
            return Take(id) ? Task.FromResult(approval) : throw Failures.Of("already-collected", "Another run has used it.");
        }
    }

    public Task CollectAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (gate)
            Take(id);
        return Task.CompletedTask;
    }

    public string PageOf(Guid id) => $"http://service/approvals/{id}";

    private bool Take(Guid id)
    {
        var isOvertaken = IsOvertaken;
        IsOvertaken = false;
        return collected.Add(id) && !isOvertaken;
    }

    private Approval Cancel(Guid id, string? reason, string? reasonCode)
    {
        lock (gate)
        {
            var approval = Find(id);
            if (approval["status"]!.GetValue<string>() != "pending")
                throw Failures.Of("already-decided", "The request is already decided.");
            Decide(approval, "cancelled", _ => approval["decision"]!["reason"] = reason);
            approval["decision"]!["reasonCode"] = reasonCode;
            return Read(approval);
        }
    }

    private Approval Read(Guid id)
    {
        lock (gate)
            return Read(Find(id));
    }

    private void Decide(JsonObject approval, string outcome, Action<JsonObject>? change)
    {
        approval["status"] = outcome;
        approval["validUntil"] = outcome == "approved" ? ValidUntil : null;
        approval["decision"] = new JsonObject { ["outcome"] = outcome, ["cause"] = Cause, ["by"] = new JsonArray("user:ann"), ["reason"] = null, ["at"] = DateTimeOffset.UnixEpoch };
        change?.Invoke(approval);
        approval["contextHash"] = HashOf(approval["context"]);
        decided.SetResult();
        decided = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    private static Approval Read(JsonObject approval)
    {
        var read = ApprovalJson.Parse(JsonSerializer.SerializeToUtf8Bytes(approval));
        var effective = read.Revoked is not null ? EffectiveStatus.Revoked
            : read.ValidUntil <= TimeProvider.System.GetUtcNow() ? EffectiveStatus.Expired
            : Enum.Parse<EffectiveStatus>(read.Status.ToString());
        return read with { EffectiveStatus = effective };
    }

    private JsonObject Find(Guid id) => Approvals.Single(approval => IdOf(approval) == id);

    private static Guid IdOf(JsonObject approval) => approval["id"]!.GetValue<Guid>();

    private static string HashOf(JsonNode? context) => "sha256:" + CanonicalJson.Hash(JsonSerializer.SerializeToElement(context ?? new JsonObject()));
}
