namespace Approvals.Web.Guide;

public sealed record ExampleModel(IReadOnlyList<GuideGroup> Groups, GuideExample Example);
