namespace Approvals.Client.Workflows;

/// <summary>A handler whose commands run files that can change while approvers decide.</summary>
internal interface IFileJobHandler
{
    /// <returns>A text that changes with the files. Approvers do not see it.</returns>
    string DigestOfFiles(Job job) => "";

    /// <summary>Reads the files that all jobs of an approval share, such as their checkout.</summary>
    /// <returns>Null if the handler pins no such files.</returns>
    JobPins? Pin(IEnumerable<Job> jobs, CancellationToken cancellationToken) => null;
}
