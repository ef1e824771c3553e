using System.Text.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.PersonalData;

/// <summary>
/// Takes a person out of the state of an erased approval. It works on the JSON texts that are stored, so that it finds the person in every property,
/// also in those that are added later.
/// </summary>
public static class PersonEraser
{
    /// <summary>Stands for the person from then on. No two people of one approval get the same name.</summary>
    private const string Alias = "(erased)";

    /// <summary>Outside an approval, this name stands for every erased person, so it identifies nobody.</summary>
    public static Principal Placeholder { get; } = Principal.User(Alias);

    /// <summary>True for the placeholder and for every pseudonym.</summary>
    public static bool IsErased(string name) => name.StartsWith(Placeholder.Text.TrimEnd(')'), StringComparison.Ordinal);

    /// <summary>True if the state names the person.</summary>
    public static bool IsNamed(Approval approval, Principal person)
    {
        var mentions = new PersonMentions(person);
        return mentions.IsIn(StateOf(approval)) || mentions.IsIn(TextOf(approval.Request));
    }

    /// <summary>The state with another name in place of the person's. Of a request that the person made, only the policy stays.</summary>
    /// <param name="approval">Without comments, as <see cref="Eraser"/> leaves it.</param>
    public static Approval Erase(Approval approval, Principal person)
    {
        var mentions = new PersonMentions(person);
        approval = WithoutIds(approval, person);
        var (state, request) = (StateOf(approval), TextOf(approval.Request.Requester == person ? PolicyOf(approval.Request) : approval.Request));
        var alias = Alias;
        for (var number = 2; (state + request).Contains($"\"user:{alias}\"", StringComparison.Ordinal); number++)
            alias = $"(erased {number})";
        var erased = JsonSerializer.Deserialize(mentions.Replace(state, alias), DomainJson.Compact.ApprovalSnapshot)!
            .Restore(approval.Id, JsonSerializer.Deserialize(mentions.Replace(request, alias), DomainJson.Compact.ApprovalRequest)!);
        return WithUseOf(approval, erased);
    }

    /// <summary>The state with a pseudonym in place of the person's name. Everything else stays.</summary>
    public static Approval Rename(Approval approval, Principal person, Principal pseudonym)
    {
        var mentions = new PersonMentions(person);
        approval = WithoutIds(approval, person);
        var state = JsonSerializer.Deserialize(mentions.Replace(StateOf(approval), pseudonym.Name), DomainJson.Compact.ApprovalSnapshot)!;
        var request = mentions.Replace(TextOf(approval.Request), pseudonym.Name);
        var renamed = JsonSerializer.Deserialize(request, DomainJson.Compact.ApprovalRequest)!;
        return WithUseOf(approval, state.Restore(approval.Id, renamed, approval.Comments));
    }

    /// <summary>A snapshot lacks these facts. Without its claim, a running action could not report its result.</summary>
    private static Approval WithUseOf(Approval original, Approval restored) =>
        (original, restored) is (Approval.Decided before, Approval.Decided after)
            ? after with { CollectedAt = before.CollectedAt, CollectedBy = before.CollectedBy, RestoredAt = before.RestoredAt }
            : restored;

    /// <summary>An id says nothing about the person, but it would still tell that several approvals are about the same one.</summary>
    private static Approval WithoutIds(Approval approval, Principal person) => approval with
    {
        Request = approval.Request.Initiator == person ? approval.Request with { InitiatorPerson = null } : approval.Request,
        RequesterPerson = approval.Request.Requester == person ? null : approval.RequesterPerson,
        Votes = [.. approval.Votes.Select(vote => vote.By == person ? vote with { Person = null } : vote)],
        Delegations = [.. approval.Delegations.Select(delegation => delegation with
        {
            FromPerson = delegation.From == person ? null : delegation.FromPerson,
            ToPerson = delegation.To == person ? null : delegation.ToPerson,
        })],
    };

    /// <summary>A list of what stays, so that what is added to requests later is erased until somebody decides otherwise.</summary>
    private static ApprovalRequest PolicyOf(ApprovalRequest request) => new()
    {
        Title = request.Title,
        ContextHash = request.ContextHash,
        Requester = request.Requester,
        Initiator = request.Initiator,
        OtherStarters = request.OtherStarters,
        AlsoStartedBy = request.AlsoStartedBy,
        StarterMatches = request.StarterMatches,
        Policy = request.Policy,
        Environment = request.Environment,
        Deployment = request.Deployment,
        IsRollback = request.Deployment is not null && request.IsRollback,
        Promotion = request.Promotion,
        HasLocalEdits = request.HasLocalEdits,
        OrderTimeMs = request.Deployment is null ? null : request.OrderTimeMs,
        ValidForMs = request.ValidForMs,
        Allowance = request.Allowance,
        Stages = [.. request.Stages.Select(stage => stage with { Name = null, When = null })],
        RequireMinRejections = request.RequireMinRejections,
        AllowSelfApproval = request.AllowSelfApproval,
        ForbidsOverride = request.ForbidsOverride,
        MaxSignInAgeMs = request.MaxSignInAgeMs,
        Administration = request.Administration,
        RequireComment = request.RequireComment,
        TimeoutMs = request.TimeoutMs,
        WaitsForMs = request.WaitsForMs,
        NotBefore = request.NotBefore,
        WindowEnd = request.WindowEnd,
        TimeoutAction = request.TimeoutAction,
        Escalation = request.Escalation,
        RemindBeforeMs = request.RemindBeforeMs,
        Priority = request.Priority,
        NotifyChannels = request.NotifyChannels,
        Callback = request.Callback,
    };

    private static string StateOf(Approval approval) => JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot);

    private static string TextOf(ApprovalRequest request) => JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);
}
