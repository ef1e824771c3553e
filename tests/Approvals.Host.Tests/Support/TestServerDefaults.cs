using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Approvals.Host.Tests.Support;

/// <summary>Removes work that is slow on purpose from the servers that run in the test process.</summary>
internal static class TestServerDefaults
{
    /// <summary>Hashes with one iteration. A stored hash names its own number of iterations, so real hashes still verify.</summary>
    public static void UseCheapPasswordHashes(this IServiceCollection services)
    {
        var hasher = new PasswordHasher<object>(Options.Create(new PasswordHasherOptions { IterationCount = 1 }));
        services.Replace(ServiceDescriptor.Singleton<IPasswordHasher<object>>(hasher));
    }
}
