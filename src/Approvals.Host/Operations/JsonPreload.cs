using System.Runtime.CompilerServices;
using Approvals.Actors.Serialization;
using Approvals.Api;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Requests;
using Approvals.Http.Errors;

namespace Approvals.Host.Operations;

/// <summary>
/// Builds the JSON metadata that a node needs before it is ready. That is a tenth of the CPU time of a start, whose other steps run
/// mostly on one core. Nothing waits for the result: a step that needs the metadata earlier builds it itself.
/// </summary>
internal static class JsonPreload
{
    public static void Start(bool hasCluster) => _ = Task.Run(() => Load(hasCluster));

    private static void Load(bool hasCluster)
    {
        if (hasCluster)
            RuntimeHelpers.RunClassConstructor(typeof(ApprovalMessageSerializer).TypeHandle);
        _ = ApiJson.Types.Of<CreateApprovalRequest>();
        _ = ApiJson.Types.Of<ProblemDocument>();
        _ = ApiJson.Types.Of<ApprovalView>();
        RuntimeHelpers.RunClassConstructor(typeof(EventTypes).TypeHandle);
        _ = DomainJson.Compact.AuditPayload;
        _ = DomainJson.Compact.AuditRecord;
        _ = DomainJson.Compact.ApprovalSnapshot;
    }
}
