using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Sources;
using Approvals.Domain.Starting;
using Approvals.Facts.Summary;

namespace Approvals.Facts.Notices;

/// <summary>The only answer to "what has happened around this request?".</summary>
/// <param name="mayRead">Says whether the reader may see another request. Otherwise a notice has none of its content.</param>
public sealed class RequestNotices(Approval approval, IReadOnlyList<Approval> related, Func<Approval, bool> mayRead)
{
    /// <summary>The tag in which a request names the one that it repeats.</summary>
    public const string PreviousTag = "previous-request";

    /// <summary>The tag with which a request says that its action also depends on something that is not in its context.</summary>
    private const string NotCheckedTag = "not-checked";

    private const int LongestValue = 40;
    private const int MostNames = 3;

    /// <summary>The started approval whose idempotency key this request reuses; null if there is none.</summary>
    public Approval.Decided? Predecessor { get; init; }

    /// <summary>The rejection to show. A later approval of the same request has settled it.</summary>
    public Approval.Decided? Rejection => field ??= Known.OfType<Approval.Decided>()
        .Where(other => other is { Erased: false, Decision: { Outcome: Outcome.Rejected, Cause: Cause.Votes or Cause.Override } })
        .Where(other => (IsIdentical(other) || IsPrevious(other) || IsAlike(other) || IsNextAfter(other)) && !IsSettled(other))
        .MaxBy(other => (!AreForOtherServices(approval, other), IsCloselyRelated(other), other.Decision.At));

    /// <summary>An approval of the same request by a person. People rarely report a start, so the approval itself counts.</summary>
    public Approval.Decided? Duplicate => field ??= Known.OfType<Approval.Decided>()
        .Where(other => IsApproved(other) && IsDuplicate(other))
        .MaxBy(other => other.Decision.At);

    /// <summary>The requests of other requesters count only if the reader may see them.</summary>
    private IEnumerable<Approval> Known =>
        related.Where(other => other.Request.Administration is null && (HasSameRequester(other) || mayRead(other)));

    private bool IsReplaceable => approval.Request.Target is not null || RunIdentity.CommitOf(approval.Request) is not null;

    /// <param name="departed">The user who started the request, if they have been deactivated.</param>
    public IReadOnlyList<RequestNotice> List(Principal? departed, ShownNames names, CancellationToken cancellationToken)
    {
        var repeated = AlreadyRan() ?? AlreadyApproved(names) ?? AlreadyWaiting() ?? AlreadyResent();
        RequestNotice?[] notices =
            [Rejected(names, cancellationToken), Revoked(cancellationToken), repeated, Newer(), ChangedRun(), Departed(departed, names)];
        return [.. notices.OfType<RequestNotice>()];
    }

    /// <param name="restoredAt">The time of an incomplete restore since the request was created; null if there was none.</param>
    public static IReadOnlyList<RequestNotice> OfRestore(DateTimeOffset? restoredAt)
    {
        if (restoredAt is null)
            return [];
        const string Detail = ". This request may already have been rejected, cancelled or carried out. Check that it is still wanted.";
        return [new RequestNotice("Recent changes were lost when the database was restored") { At = restoredAt, Detail = Detail }];
    }

    private RequestNotice? Rejected(ShownNames names, CancellationToken cancellationToken)
    {
        if (Rejection is not { Decision: var decision } rejected)
            return null;
        var isNewer = rejected.CreatedAt > approval.CreatedAt;
        var version = isNewer ? "A newer version of this request" : "An earlier version of this request";
        if (IsAnotherCall(rejected, cancellationToken))
            version = "A different tool call";
        if (IsNextAfter(rejected) && !IsPrevious(rejected) && !RequestSequence.RunSameProgram(approval, rejected))
            version = "An earlier request with another command";
        var identical = HasSameTarget(rejected) ? "The same request" : "A request with the same content";
        var subject = IsIdentical(rejected) ? identical : version;
        if (!mayRead(rejected))
            return IsIdentical(rejected) || IsPrevious(rejected) ? new RequestNotice($"{subject} was rejected before") : null;
        var changes = new RequestChanges(approval, rejected, cancellationToken);
        var requested = ChangeSummary.Of(rejected);
        var statement = requested is null
            ? $"{subject} was rejected by {string.Join(", ", decision.By.Take(MostNames).Select(names.Text))}"
            : $"{names.Text(requested.Vote.By)} requested changes to {char.ToLowerInvariant(subject[0])}{subject[1..]}";
        return new RequestNotice(statement)
        {
            At = decision.At,
            Detail = changes.Sentences().Aggregate(NoticeText.Quotation(requested?.Feedback ?? decision.Reason), NoticeText.AppendSentence),
            Changes = changes,
            Related = rejected.Id,
        };
    }

    /// <summary>A revocation counts until a similar request is approved.</summary>
    private RequestNotice? Revoked(CancellationToken cancellationToken)
    {
        var last = Known.OfType<Approval.Decided>()
            .Where(other => other is { Erased: false, Decision.Outcome: Outcome.Approved } && IsAlike(other))
            .MaxBy(other => other.Decision.At);
        if (last is not { Revocation: { } revocation } || !(mayRead(last) || IsIdentical(last)))
            return null;
        var identical = HasSameTarget(last) ? "the same request" : "a request with the same content";
        var version = IsAnotherCall(last, cancellationToken) ? "a different tool call" : "an earlier version";
        var notice = new RequestNotice($"The approval of {(IsIdentical(last) ? identical : version)} was revoked");
        return mayRead(last)
            ? notice with { At = revocation.At, Detail = NoticeText.Quotation(revocation.Reason), Related = last.Id }
            : notice;
    }

    private RequestNotice? AlreadyRan()
    {
        var last = Known.OfType<Approval.Decided>()
            .Where(other => IsSameAction(other) || RunsSameSql(other))
            .Append(Predecessor).OfType<Approval.Decided>()
            .Where(other => !other.Erased && RunTimeOf(other) is not null)
            .MaxBy(RunTimeOf);
        if (last is null)
            return null;
        var subject = SubjectOfRun(last);
        if (!mayRead(last))
            return new RequestNotice($"{subject} was already started under an earlier approval");
        var (verb, detail) = last.CurrentResult?.Outcome switch
        {
            // The runner reports an interruption as a failure, although the command may have finished.
            not ResultOutcome.Succeeded when approval.Request.Execution?.InterruptedJobs is { Count: > 0 } => ("was already started", "."),
            null when AttemptText.Name(last) is { } attempt => ("was already started", $". No result has been reported for {attempt}."),
            null => ("was already started", ". No result has been reported."),
            ResultOutcome.Failed => ("already ran", $" and failed{AttemptText.AfterOutcome(last)}."),
            _ => ("already ran", $" and succeeded{AttemptText.AfterOutcome(last)}."),
        };
        // Without a concurrency value, nothing else tells staging from production.
        if (RunIdentity.HasCommand(approval.Request) && approval.Request.Target is null)
            detail += " Environment variables, which can select another target, are not compared.";
        if (approval.Request.UncommittedCount() > 0)
            detail += " The uncommitted files may have changed since then.";
        return new RequestNotice($"{subject} {verb}") { At = RunTimeOf(last), Detail = detail, Related = last.Id };
    }

    private RequestNotice? AlreadyApproved(ShownNames names)
    {
        if (Duplicate is not { } earlier)
            return null;
        var subject = HasSameText(earlier) ? "The same request" : "A request with the same values";
        if (!mayRead(earlier))
            return new RequestNotice($"{subject} was already approved");

        var decision = DecisionSummary.Of(earlier, MostNames);
        return new RequestNotice($"{subject} was already approved {decision.How.ToText(names)}")
        {
            At = decision.At,
            Detail = NoticeText.Quotation(decision.Reason?.ToText(names)),
            Related = earlier.Id,
        };
    }

    /// <summary>Of two equal requests, the one that is behind has the notice, so that a bulk approval includes only the other.</summary>
    private RequestNotice? AlreadyWaiting()
    {
        // A concurrency group cancels its older request.
        if (approval.Request.Target is not null)
            return null;
        var twin = Known.OfType<Approval.Pending>()
            .Where(other => other.Ready is not null || other.CreatedAt <= approval.CreatedAt)
            .Where(other => IsDuplicate(other) || (RunIdentity.HasCommand(approval.Request) && IsSameAction(other)))
            .MaxBy(other => other.Ready is not null);
        if (twin is null)
            return null;

        var state = twin.Ready is null ? "is already pending" : "already has its approvals";
        return new RequestNotice($"A request with the same content {state}") { Related = mayRead(twin) ? twin.Id : null };
    }

    /// <summary>A rejected claim that is sent again twice, with different values, would otherwise be paid twice.</summary>
    private RequestNotice? AlreadyResent()
    {
        if (approval.Request.Target is not null || Rejection is not { } rejected || !IsPrevious(rejected))
            return null;
        var sibling = Known.Where(other => other.Request.Tags.GetValueOrDefault(PreviousTag) == rejected.Id.ToString())
            .Where(other => IsApproved(other) || (other is Approval.Pending && other.CreatedAt <= approval.CreatedAt))
            .MaxBy(IsApproved);
        if (sibling is null)
            return null;

        var state = IsApproved(sibling) ? "was already approved" : "is already pending";
        return new RequestNotice($"Another new version of the rejected request {state}") { Related = mayRead(sibling) ? sibling.Id : null };
    }

    private string SubjectOfRun(Approval earlier)
    {
        if (IsSameAction(earlier))
            return earlier.Request.Title != approval.Request.Title || approval.Request.UncommittedCount() > 0 ? "The same command" : "This";
        return earlier.Id == Predecessor?.Id ? "The previous request of this run" : "The same SQL";
    }

    private RequestNotice? Newer()
    {
        var newer = Known.Where(other => other.Id.CompareTo(approval.Id) > 0 && IsSameJob(other) && IsSuccessor(other))
            .Where(other => other is Approval.Pending || IsApproved(other))
            .Where(other => !SourceOrder.IsBehind(other.Request, approval.Request))
            .MaxBy(other => (IsApproved(other), other.Id));
        if (newer is null)
            return null;
        var isReadable = mayRead(newer);
        var commit = isReadable ? RunIdentity.CommitOf(newer.Request) : null;
        var ownCommit = RunIdentity.CommitOf(approval.Request);
        var subject = commit is not null && commit != ownCommit
            ? $"A newer request of this job, for commit {NoticeText.Line(ValueText.Commit(commit, ownCommit), LongestValue)},"
            : "A newer request of this job";
        return new RequestNotice(newer is Approval.Pending ? $"{subject} is also waiting" : $"{subject} was already approved")
        {
            At = isReadable ? (newer as Approval.Decided)?.Decision.At : null,
            Detail = newer is Approval.Pending ? "." : ". Approving this older one may undo it.",
            Related = isReadable ? newer.Id : null,
            AllowsBulkApproval = !IsReplaceable && !Known.Any(other => other.Id.CompareTo(approval.Id) > 0 && IsSameAction(other)),
        };
    }

    /// <summary>Equal values suggest that nothing has changed since the last approval, although other code will run.</summary>
    private RequestNotice? ChangedRun()
    {
        var last = Known.Where(other => other.Id.CompareTo(approval.Id) < 0 && IsSameJob(other) && IsApproved(other))
            .MaxBy(other => other.Id);
        if (last is null || last.Request.ContextHash != approval.Request.ContextHash)
            return null;
        return RunIdentity.DescribeChange(approval.Request, last.Request, mayRead(last)) is { } change
            ? new RequestNotice($"The verified run differs from the one that was last approved: {change}")
            {
                Related = mayRead(last) ? last.Id : null,
            }
            : null;
    }

    private static RequestNotice? Departed(Principal? starter, ShownNames names) =>
        starter is null ? null : new RequestNotice($"{names.Text(starter)}, who started this request, has been deactivated");

    private static DateTimeOffset? RunTimeOf(Approval.Decided other) => other.StartedAt ?? other.Result?.At;

    private static bool IsApproved(Approval other) =>
        other is Approval.Decided { Erased: false, Revocation: null, Decision.Outcome: Outcome.Approved };

    private bool IsSettled(Approval.Decided rejected) => !IsPrevious(rejected) && related.OfType<Approval.Decided>()
        .Where(later => IsApproved(later) && later.Decision.At > rejected.Decision.At && !AreForOtherServices(later, rejected))
        .Any(later => IsIdentical(rejected) ? IsIdentical(later) : IsAlike(later));

    /// <summary>The deployments of several services or environments often share a title, and differ only in their concurrency.</summary>
    private static bool AreForOtherServices(Approval one, Approval other) =>
        one.Request.Target != other.Request.Target
        && GroupKey.Of(one.Request) is not null
        && GroupKey.Of(other.Request) is not null;

    private bool IsCloselyRelated(Approval other) => IsIdentical(other) || IsPrevious(other) || IsNextAfter(other);

    /// <summary>True if this is the first answer to a request for changes that the reader may see.</summary>
    private bool IsNextAfter(Approval other) => RequestSequence.Follows(approval, other) && mayRead(other)
        && !related.Any(between => between.Id.CompareTo(approval.Id) < 0 && HasAnswered(between, other));

    /// <summary>A call of another program does not take the feedback from the next call of the same program.</summary>
    private bool HasAnswered(Approval between, Approval earlier) => RequestSequence.Answers(between, earlier)
        && (RequestSequence.RunSameProgram(between, earlier) || !RequestSequence.RunSameProgram(approval, earlier));

    /// <summary>One tool serves unrelated calls. Only the tag, or equal arguments apart from suggestions, make one a version.</summary>
    private bool IsAnotherCall(Approval.Decided other, CancellationToken cancellationToken)
    {
        var call = approval.Request.Context.Parse().Member("toolCall");
        if (!call.HasValue() || IsPrevious(other) || other.Request.Tags.GetValueOrDefault(PreviousTag) == approval.Id.ToString())
            return false;
        var context = SuggestionCheck.Of(approval, other, cancellationToken)?.EarlierWithPresentValues() ?? other.Request.Context.Parse();
        return Differs("name") || Differs("arguments");

        bool Differs(string member)
        {
            var (own, others) = (call.Member(member), context.Member("toolCall").Member(member));
            return own.HasValue() && others.HasValue() ? !JsonElement.DeepEquals(own, others) : own.HasValue() != others.HasValue();
        }
    }

    private bool IsPrevious(Approval other) =>
        HasSameRequester(other) && approval.Request.Tags.GetValueOrDefault(PreviousTag) == other.Id.ToString();

    /// <summary>Empty contexts say nothing, so the titles must then be equal.</summary>
    private bool IsIdentical(Approval other) =>
        other.Request.ContextHash == approval.Request.ContextHash && HasSameOrigin(other)
        && (other.Request.Title == approval.Request.Title || approval.Request.Context.Parse().Members().Any())
        && RunIdentity.DescribeChange(approval.Request, other.Request) is null
        && !ExecutionFacts.Differ(approval.Request, other.Request);

    /// <summary>Unless the context has a command, the title and the description can be what distinguishes two actions.</summary>
    private bool IsSameAction(Approval other)
    {
        var request = approval.Request;
        if (request.Source is { } own && other.Request.Source is { } earlier && own.Head.Id != earlier.Head.Id)
            return false;
        if (!IsIdentical(other) || !HasSameTarget(other) || !request.Context.Parse().Members().Any())
            return false;
        return HasSameText(other) || RunIdentity.HasCommand(request);
    }

    private bool RunsSameSql(Approval other) =>
        HasSameOrigin(other) && HasSameTarget(other) && RunIdentity.HasSameSql(approval.Request, other.Request);

    /// <summary>
    /// An environment variable can select the target of a command, and is not in the context. The policy and the concurrency group are then
    /// what distinguishes staging from production. The target of a request with <see cref="NotCheckedTag"/> is unknown.
    /// </summary>
    private bool HasSameTarget(Approval other) =>
        other.Request.Policy?.Name == approval.Request.Policy?.Name && other.Request.Target == approval.Request.Target
        && !approval.Request.Tags.ContainsKey(NotCheckedTag);

    private bool IsDuplicate(Approval other)
    {
        var request = approval.Request;
        if (!ManualRequests.MayBeDuplicate(request) || !HasSameTarget(other))
            return false;
        return IsIdentical(other) && (HasSameText(other) || ManualRequests.HasAmount(request));
    }

    private bool HasSameText(Approval other) =>
        other.Request.Title == approval.Request.Title && other.Request.Description == approval.Request.Description;

    private bool IsAlike(Approval other) => HasSameOrigin(other) && !AreForOtherServices(approval, other)
        && (other.Request.Title == approval.Request.Title
            || (other.Request.ContextHash == approval.Request.ContextHash && approval.Request.Context.Parse().Members().Any()));

    /// <summary>The requests of one job can be independent, such as refunds. Those that deploy a commit are not.</summary>
    private bool IsSuccessor(Approval other) => HasSameRequester(other)
        && (other.Request.Title == approval.Request.Title || IsReplaceable);

    private bool HasSameOrigin(Approval other) =>
        IsSameJob(other) || (HasSameRequester(other) && (approval.Request.WorkflowId is null || other.Request.WorkflowId is null));

    private bool HasSameRequester(Approval other) => other.Request.Requester == approval.Request.Requester;

    private bool IsSameJob(Approval other) => approval.Request is { WorkflowId: not null } own
        && (other.Request.WorkflowId, other.Request.JobId, other.Request.Target) == (own.WorkflowId, own.JobId, own.Target);
}
