using Approvals.Application.Allowances;
using Approvals.Application.Keys;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Http.Queries;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Agents;

/// <summary>The Agents page for operators and auditors.</summary>
internal static class AgentListPages
{
    private const int PageSize = 30;

    public static void MapAgentList(this RouteGroupBuilder pages) => pages.For(Roles.Operator | Roles.Auditor, "operator").MapGet("/agents", Show);

    private static async Task<IResult> Show(HttpContext context, IApiKeyStore keys, ActiveAllowances allowances, IApprovalReader reader, TimeProvider time)
    {
        var (caller, aborted, page) = (context.Person(), context.RequestAborted, new QueryReader(context.Request).Number("page", 1, 1_000_000, 1));
        var agents = (await keys.LoadAgentsAsync(aborted)).Value.DistinctBy(key => key.Name).OrderBy(key => key.Name, StringComparer.Ordinal).ToList();
        var active = (await allowances.AllAsync(aborted)).ToLookup(approval => approval.Request.Requester);
        var rows = new List<AgentRow>();
        foreach (var key in agents.Skip((page - 1) * PageSize).Take(PageSize))
        {
            var agent = Principal.Service(key.Name);
            var dueFirst = new PendingFilter { Requester = agent, Sort = PendingSort.Deadline, Limit = 1 };
            var found = await reader.PendingAsync(caller, dueFirst, aborted) is { Items.Count: > 0 } pending
                ? pending.Items
                : (await reader.HistoryAsync(caller, new HistoryFilter { Requester = agent, Limit = 1 }, aborted)).Items;
            rows.Add(new AgentRow(agent, key.Agent!, found is [var request, ..] ? request : null, active[agent].Count()));
        }

        return Page.Of<AgentsPage>(new AgentsModel(rows, agents.Count, caller.Is(Roles.Operator), time.GetUtcNow())
        {
            First = page > 1 ? "/agents" : null,
            Next = agents.Count > page * PageSize ? $"/agents?page={page + 1}" : null,
            IsStopped = context.Request.Query.ContainsKey(FormResult.Parameter),
        });
    }
}
