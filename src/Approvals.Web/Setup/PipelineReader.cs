using Approvals.Application.Creation;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Web.Setup;

/// <summary>Finds the pipeline in the stored policies, because the operator can change every name in the template.</summary>
internal sealed class PipelineReader(NamedPolicyService policies, RequesterKeys keys, CreatePreviewService previews)
{
    /// <summary>Returns the first service of the most recently saved policy that names a service, or null if there is none.</summary>
    /// <param name="starter">The user who will run the test command.</param>
    public async Task<Pipeline?> ReadAsync(Principal starter, CancellationToken cancellationToken)
    {
        var current = await policies.CurrentAsync();
        if (current.InForce.OrderByDescending(policy => policy.UpdatedAt).SelectMany(PipelinesOf).FirstOrDefault() is not { } pipeline)
            return null;

        var service = new Caller(pipeline.Service, [], Roles.Requester);
        var draft = new CreateApprovalRequest { Title = "Deploy", Policy = pipeline.Policy, Initiator = starter.Text };
        var (_, refusal) = await previews.PreviewAsync(service, draft, cancellationToken);
        var errors = refusal?.Errors?.SelectMany(error => error.Value.Select(message => $"{error.Key}: {message}")) ?? [];
        return pipeline with
        {
            HasKey = (await keys.ListAsync(cancellationToken)).Any(key => key.Self == pipeline.Service),
            Choice = PolicyChoice.Of(current, service),
            Refusal = refusal is null ? null : string.Join(' ', errors.DefaultIfEmpty(refusal.Detail)),
        };
    }

    private static IEnumerable<Pipeline> PipelinesOf(NamedPolicy policy) => policy.RequesterPatterns()
        .Select(entry => entry.Exact).OfType<Principal>()
        .Where(name => name.Kind == PrincipalKind.Service && !PolicyChoice.IsSelectedByServer(name.Text))
        .Select(service => new Pipeline(service, policy.Name));
}
