using System.Reflection;

namespace Approvals.Cli.Tls;

/// <summary>Controls when .NET loads the system's root certificates on Linux.</summary>
/// <remarks>
/// .NET loads them for the first certificate chain, even with a custom trust store, and has no setting to prevent it. This class therefore
/// uses private members of the runtime. Hiding the roots with <c>SSL_CERT_FILE</c> instead could not be undone.
/// </remarks>
internal sealed class RuntimeRootStore(FieldInfo cache, object emptyCache, MethodInfo getFile, MethodInfo getFolders)
{
    private const string InAssembly = ", System.Security.Cryptography";
    private const string ProviderName = "System.Security.Cryptography.X509Certificates.OpenSslCachedSystemStoreProvider" + InAssembly;
    private const string StackName = "Microsoft.Win32.SafeHandles.SafeX509StackHandle" + InAssembly;
    private const string CacheName = "System.Tuple`2[[" + StackName + "],[" + StackName + "]], System.Private.CoreLib";
    private const BindingFlags PrivateStatic = BindingFlags.NonPublic | BindingFlags.Static;

    private readonly Lock gate = new();

    /// <returns>Null if the runtime does not have the expected members.</returns>
    public static RuntimeRootStore? Find()
    {
        // The names must be constants, so that the native compiler keeps these members.
        var provider = Type.GetType(ProviderName);
        var stackType = Type.GetType(StackName);
        var cacheType = Type.GetType(CacheName);
        if (provider is null || stackType is null || cacheType is null)
            return null;

        var cache = provider.GetField("s_nativeCollections", PrivateStatic);
        var getFile = provider.GetMethod("GetRootStoreFile", PrivateStatic);
        var getFolders = provider.GetMethod("GetRootStoreDirectories", PrivateStatic);
        if (cache is null || cache.FieldType != cacheType || getFile is null || getFolders is null)
            return null;

        var emptyStack = Activator.CreateInstance(stackType);
        var emptyCache = Activator.CreateInstance(cacheType, emptyStack, emptyStack)!;
        return new RuntimeRootStore(cache, emptyCache, getFile, getFolders);
    }

    /// <summary>Until <see cref="Restore"/>, .NET loads no system certificates and trusts none.</summary>
    public void Suspend()
    {
        if (cache.GetValue(null) is null)
            cache.SetValue(null, emptyCache);
    }

    /// <summary>Returns the runtime to its initial state, in which the next chain loads all system certificates.</summary>
    public void Restore()
    {
        lock (gate)
        {
            if (ReferenceEquals(cache.GetValue(null), emptyCache))
                cache.SetValue(null, null);
        }
    }

    /// <summary>Reads the files that .NET would load, including those in <c>SSL_CERT_FILE</c> and <c>SSL_CERT_DIR</c>.</summary>
    /// <exception cref="InvalidDataException">.NET might find other certificates.</exception>
    public List<TrustFile> ReadFiles()
    {
        object?[] isDefaultFolder = [false];
        var folders = (string[])getFolders.Invoke(null, isDefaultFolder)!;
        var files = folders.Where(Directory.Exists).SelectMany(folder => Directory.EnumerateFiles(folder)).Select(TrustFile.Read).ToList();
        if (isDefaultFolder[0] is true && files.TrueForAll(file => file.Certificates.Count == 0))
            throw new InvalidDataException("OpenSSL's default folder has no certificates, so .NET would search another folder.");

        if (getFile.Invoke(null, null) is string bundle)
            files.Add(TrustFile.Read(bundle));
        return files;
    }
}
