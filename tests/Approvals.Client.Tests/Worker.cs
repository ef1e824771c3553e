using Approvals.Client;
using Approvals.Client.Workflows;

var client = new ApprovalsClient(new Uri(Environment.GetEnvironmentVariable("APPROVALS_URL")!), Environment.GetEnvironmentVariable("APPROVALS_TOKEN"));
var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = $"deployment-{args[0]}.journal" });
orchestrator.RegisterHandler("build", new CommandJobHandler("./build.sh", "dist"));
orchestrator.RegisterHandler("approval", new ApprovalJobHandler(client));
orchestrator.RegisterHandler("deploy", new CommandJobHandler("./deploy.sh", "dist"));
var result = await orchestrator.ExecuteAsync(Workflow.Parse(await File.ReadAllTextAsync("deployment.json")));
return result.Succeeded ? 0 : 1;
