namespace Approvals.Web.SignIn;

/// <summary>The users that the development sign-in offers with one click.</summary>
public interface ISampleUsers
{
    /// <summary>Returns no users unless the server has the sample data.</summary>
    Task<IReadOnlyList<SampleUser>> ListAsync();
}
