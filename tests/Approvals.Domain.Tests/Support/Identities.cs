using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Support;

/// <summary>Gives callers an identity that outlasts their names.</summary>
internal static class Identities
{
    /// <summary>The caller as a person who has always had the caller's name and these other names.</summary>
    public static Caller Identified(this Caller caller, params Principal[] otherNames)
    {
        var id = new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(caller.Self.Text)).AsSpan(0, 16));
        var names = otherNames.Prepend(caller.Self).Select(name => new HeldName(name, HeldName.Always));
        return caller with { Person = new Person(id, [.. names]) };
    }

    /// <summary>The same person under a new name. Only the ID links the two callers.</summary>
    public static Caller Renamed(this Caller caller)
    {
        var name = Principal.User($"{caller.Self.Name}-renamed");
        return caller with { Self = name, Person = caller.Identified().Person! with { Names = [new HeldName(name, HeldName.Always)] } };
    }

    /// <summary>Another person, who gets the caller's name one minute after the start.</summary>
    public static Caller Successor(this Caller caller) =>
        caller with { Person = new Person(Guid.AllBitsSet, [new HeldName(caller.Self, Start.AddMinutes(1))]) };

    /// <summary>The caller after an operator's link has reset the password.</summary>
    public static Caller ResetAt(this Caller caller, DateTimeOffset at) =>
        caller with { Person = caller.Identified().Person! with { Account = new AccountOrigin(Operator.Self, at) } };
}
