using System.Collections;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;

namespace Qingjian.Mutants;

/// <summary>A fact, or one row of a theory, that needs no fixture and belongs to the quick run. Calling it directly saves a process for each mutant.</summary>
internal sealed class PureTest(Type type, MethodInfo method, object?[] row)
{
    private const BindingFlags AnyStatic = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.FlattenHierarchy;

    public string Name => $"{type.Name}.{method.Name}";

    public static IEnumerable<PureTest> FindAll(IEnumerable<Type> types) =>
        from type in types
        where !type.IsAbstract && type.GetConstructor([]) is not null && type.GetInterface("IAsyncLifetime") is null && !NamesRun(type)
        from method in type.GetMethods()
        where !NamesRun(method) && FindAttributes(method, "IFactAttribute").Any(fact => fact.Skip is null)
        from row in method.GetParameters().Length == 0
            ?
            [
                [],
            ]
            : FindAttributes(method, "IDataAttribute").SelectMany(data => ReadRows(type, (object)data))
        select new PureTest(type, method, row);

    public bool Passes()
    {
        try
        {
            var instance = Activator.CreateInstance(type);
            using (instance as IDisposable)
                (method.Invoke(instance, [.. method.GetParameters().Select(ConvertArgument)]) as Task)?.GetAwaiter().GetResult();
            return true;
        }
        catch (Exception)
        {
            return false;
        }
    }

    private static IEnumerable<dynamic> FindAttributes(MemberInfo member, string contract) =>
        member.GetCustomAttributes().Where(attribute => attribute.GetType().GetInterface(contract) is not null);

    private static bool NamesRun(MemberInfo member) =>
        FindAttributes(member, "ITraitAttribute").Any(trait => trait.GetType().Name != "TraitAttribute" || (trait.Name == "run" && trait.Value != "quick"));

    private static IEnumerable<object?[]> ReadRows(Type type, object attribute)
    {
        dynamic data = attribute;
        if (attribute.GetType().Name == "InlineDataAttribute")
            return [(object?[])data.Data];
        const BindingFlags read = BindingFlags.InvokeMethod | BindingFlags.GetProperty | BindingFlags.GetField;
        var rows = ((Type?)data.MemberType ?? type).InvokeMember((string)data.MemberName, AnyStatic | read, null, null, (object?[])data.Arguments, null);
        return ((IEnumerable)rows!)
            .Cast<object>()
            .Select(row => row as object?[] ?? (object?[])row.GetType().GetInterface("ITheoryDataRow")!.GetMethod("GetData")!.Invoke(row, [])!);
    }

    private object? ConvertArgument(ParameterInfo parameter)
    {
        var wanted = Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType;
        if (parameter.IsDefined(typeof(ParamArrayAttribute)) && !wanted.IsInstanceOfType(row.ElementAtOrDefault(parameter.Position)))
        {
            var rest = Array.CreateInstanceFromArrayType(wanted, row.Length - parameter.Position);
            Array.Copy(row, parameter.Position, rest, 0, rest.Length);
            return rest;
        }
        return (parameter.Position < row.Length ? row[parameter.Position] : parameter.DefaultValue) switch
        {
            var value when value is null || wanted.IsInstanceOfType(value) => value,
            string text => TypeDescriptor.GetConverter(wanted).ConvertFromInvariantString(text),
            var value => Convert.ChangeType(value, wanted, CultureInfo.InvariantCulture),
        };
    }
}
