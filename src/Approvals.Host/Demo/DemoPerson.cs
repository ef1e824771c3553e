namespace Approvals.Host.Demo;

public sealed record DemoPerson(string Name, string[] Roles, string[] Groups);
