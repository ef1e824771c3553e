using Approvals.Domain.Creation;
using Approvals.Domain.Inputs;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Checks a policy document, and stores in it what would otherwise change its meaning later.</summary>
public static class PolicyValidator
{
    /// <summary>The longest name of a policy.</summary>
    public const int MaxName = TextRules.MaxLowercaseName;

    /// <summary>Stands for a requester whom no policy can name, because a policy is judged for all of its requesters.</summary>
    private static readonly Principal Nobody = Principal.Service("requester");

    /// <summary>True if a policy can have this name.</summary>
    public static bool IsName(string name) => TextRules.IsLowercaseName(name);

    /// <returns>Null if the stage is invalid.</returns>
    public static Stage? StageOf(StageSpec draft)
    {
        var errors = new ValidationErrors();
        var terms = new PolicyDocument { Stages = [draft] };
        ConditionSpecReader.Check(errors, terms);
        var stages = PolicySpecReader.Stages(errors, terms);
        return errors.Any ? null : stages[0];
    }

    /// <returns>Null if the field is invalid.</returns>
    public static InputDefinition? FormFieldOf(InputSpec draft)
    {
        var errors = new ValidationErrors();
        var form = InputSpecReader.ReadForm(errors, [draft]);
        return errors.Any ? null : form[0];
    }

    /// <returns>The document to store, or null with the messages by field.</returns>
    public static (PolicyDocument? Document, IReadOnlyDictionary<string, string[]> Errors) Validate(PolicyDocument draft, RequestDefaults defaults)
    {
        var errors = new ValidationErrors();
        ConditionSpecReader.Check(errors, draft);
        foreach (var field in PolicyFieldCatalog.Fields)
            field.Validate?.Invoke(errors, draft);
        // Nobody is kept from deciding here, because each request has another requester.
        var request = CreateRequestValidator.Read(errors, PolicyTerms.RequestOf(draft), Nobody, defaults) with { AllowSelfApproval = true };
        if (!errors.Any)
            TimingSpecReader.CheckLevels(errors, request);
        if (!errors.Any)
            CheckReachable(errors, draft, request);
        if (errors.Any)
            return (null, errors.ToErrors());
        var stored = draft with { Name = null, Version = null, UpdatedAt = null, UpdatedBy = null, Warnings = null };
        foreach (var field in PolicyFieldCatalog.Fields)
            stored = field.Normalize?.Invoke(stored, request) ?? stored;
        return (stored, errors.ToErrors());
    }

    /// <summary>
    /// Conditional stages and rules may exclude each other, so each stage is checked with the unconditional ones only. A create checks
    /// those that apply to it.
    /// </summary>
    private static void CheckReachable(ValidationErrors errors, PolicyDocument draft, ApprovalRequest request)
    {
        foreach (var (index, stage) in (draft.UsesAlternatives() ? draft.Stages! : []).Index())
        {
            foreach (var ((path, _), rule) in stage!.AllRules().Zip(request.Stages[index].Rules))
            {
                var last = new Rule(rule.Fallback ?? rule.From, rule.Min);
                var field = $"stages[{index}].{path}.{(rule.Fallback is null ? "from" : "fallback")}";
                errors.Add(field, $"Must list at least {rule.Min} people, or a group.", when: last.CanBeExhausted && last.From.Count < rule.Min);
            }
        }

        // Two fallbacks can name the same person, because few requests need both.
        var certain = request.Stages.Select(stage => stage.WithEachRule(rule => rule.Fallback is null ? rule : new Rule([], rule.Min)))
            .Select(StageTrials.CertainPartOf).Index().Where(entry => entry.Item is not null).ToList();
        foreach (var (index, _) in certain)
        {
            var together = certain.FindAll(other => other.Item!.When is null || other.Index == index);
            var trial = request with { Stages = together.ConvertAll(entry => entry.Item!) };
            QuorumCheck.Check(errors, draft, trial, together.Select(entry => entry.Index));
        }
    }
}
