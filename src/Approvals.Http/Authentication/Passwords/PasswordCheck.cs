using System.Runtime.InteropServices;

namespace Approvals.Http.Authentication.Passwords;

/// <summary>The result of checking a name and a password.</summary>
/// <param name="PasswordId">Null unless the password was correct.</param>
/// <param name="Wait">Positive if the name is throttled. The password was not checked then.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct PasswordCheck(Guid? PasswordId, TimeSpan Wait);
