namespace Approvals.Web.PersonalData;

/// <param name="Name">The person, as typed.</param>
/// <param name="Error">What is wrong with the name, or null.</param>
public sealed record PersonalDataModel(string Name, string? Error);
