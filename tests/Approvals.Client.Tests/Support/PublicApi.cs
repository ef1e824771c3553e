using System.ComponentModel;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Approvals.Client.Tests.Support;

/// <summary>Lists the public API of an assembly as lines that two builds can compare. It omits what is hidden from editors.</summary>
internal static class PublicApi
{
    /// <summary>What programs can use. A later build must keep every line.</summary>
    public static IEnumerable<string> OffersOf(Assembly assembly) =>
        VisibleTypesOf(assembly).SelectMany(type => OffersOf(type).Select(offer => $"{type}: {offer}"));

    /// <summary>The members that programs must implement or set. A later build must add none to an existing type.</summary>
    public static IEnumerable<(string Type, string Member)> DemandsOf(Assembly assembly) =>
        VisibleTypesOf(assembly).SelectMany(type => type.GetMembers().Where(IsDemand).Select(member => ($"{type}", $"{member}")));

    private static IEnumerable<Type> VisibleTypesOf(Assembly assembly) => assembly.GetExportedTypes().Where(type => !IsHidden(type));

    private static bool IsDemand(MemberInfo member) =>
        member is MethodInfo { IsAbstract: true } || (member is not Type && member.IsDefined(typeof(RequiredMemberAttribute)));

    private static IEnumerable<string> OffersOf(Type type)
    {
        yield return type.IsValueType ? "value type" : "reference type";
        if (!type.IsSealed)
            yield return "can be derived from";
        for (var parent = type.BaseType; parent is not null; parent = parent.BaseType)
        {
            if (!IsHidden(parent))
                yield return $"derives from {parent}";
        }

        foreach (var contract in type.GetInterfaces().Where(contract => !IsHidden(contract)))
            yield return $"implements {contract}";
        foreach (var field in type.GetFields().Where(field => !HasHidingAttribute(field)))
            yield return field.IsLiteral ? $"{field} = {field.GetRawConstantValue()}" : $"{field}";
        foreach (var method in VisibleMethodsOf(type))
        {
            yield return SignatureOf(method);
            foreach (var parameter in method.GetParameters().Where(parameter => parameter.HasDefaultValue))
                yield return $"{SignatureOf(method)}, where {parameter.Name} defaults to '{parameter.RawDefaultValue}'";
        }
    }

    private static IEnumerable<MethodBase> VisibleMethodsOf(Type type)
    {
        var hiddenAccessors = type.GetProperties().Where(HasHidingAttribute).SelectMany(property => property.GetAccessors());
        return type.GetMembers().OfType<MethodBase>().Except(hiddenAccessors).Where(method => !IsHidden(method));
    }

    /// <summary>Named arguments depend on the parameter names. A modifier of the result marks an init-only setter.</summary>
    private static string SignatureOf(MethodBase method)
    {
        var names = method.GetParameters().Select(parameter => parameter.Name);
        var modifiers = (method as MethodInfo)?.ReturnParameter.GetRequiredCustomModifiers() ?? [];
        return $"{(method.IsStatic ? "static " : "")}{method} ({string.Join(", ", names)}){string.Concat(modifiers.AsEnumerable())}";
    }

    private static bool IsHidden(MethodBase method) =>
        HasHidingAttribute(method)
        || method.GetParameters().Any(parameter => IsHidden(parameter.ParameterType))
        || (method is MethodInfo { ReturnType: var result } && IsHidden(result));

    private static bool IsHidden(Type type) => HasHidingAttribute(type) || type.GenericTypeArguments.Any(IsHidden);

    private static bool HasHidingAttribute(MemberInfo member) =>
        member.GetCustomAttribute<EditorBrowsableAttribute>(inherit: false)?.State == EditorBrowsableState.Never;
}
