namespace Approvals.Client.Workflows;

/// <summary>A handler whose commands run files that can change while approvers decide.</summary>
internal interface IFileJobHandler
{
    /// <returns>A text that changes with the files. Approvers do not see it.</returns>
    string DigestOfFiles(Job job);
}
