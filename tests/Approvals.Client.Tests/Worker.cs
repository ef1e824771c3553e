using Approvals.Client;
using Approvals.Client.Workflows;

var client = new ApprovalsClient(new Uri(Environment.GetEnvironmentVariable("APPROVALS_URL")!), Environment.GetEnvironmentVariable("APPROVALS_TOKEN"));
var (build, run) = (args[0], args[1]);    // every run has a new ID, even a rollback to an earlier build
var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = $"run-{run}.journal" });
orchestrator.RegisterHandler("build", new CommandJobHandler("./build.sh", "dist", build));
orchestrator.RegisterHandler("approval", new ApprovalJobHandler(client));
orchestrator.RegisterHandler("deploy", new CommandJobHandler("./deploy.sh", "dist", build));
var result = await orchestrator.ExecuteAsync(Workflow.Parse(await File.ReadAllTextAsync("deployment.json")));
return result.Succeeded ? 0 : 1;
