using System.Collections;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Ambient;
using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Exchange;
using Qingjian.Insight;
using Qingjian.Matters;
using Qingjian.Monitoring;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Staff;

namespace Qingjian.Tests.Fixtures;

/// <summary>Entities of any state machine in any state, stored without the actions that lead there. What they refer to does not exist.</summary>
internal static class BareThings
{
    public const string Place = "611002";
    public const string Firm = "firm-of-every-life";

    public static async Task<T> Bear<T, TState>(this HostFixture host, StateMachine<T, TState> stateMachine, TState state, Action<T>? fill = null)
        where T : class, IStateful<TState>
        where TState : struct, Enum
    {
        var entity = (T)Filled(typeof(T));
        entity.State = state;
        fill?.Invoke(entity);
        if (entity is SubProcedure track)
            track.Join(await host.Bear(CasesModule.StateMachine, CaseState.Investigating), host.Clock.GetUtcNow());
        else
            typeof(T).GetProperty(nameof(IOfEnterprise.EnterpriseId))?.SetValue(entity, Firm);
        typeof(T).GetProperty("BodyId")?.SetValue(entity, Firm);
        typeof(T).GetProperty("Year")?.SetValue(entity, 2100 + Interlocked.Increment(ref days));
        await host.InScope(async scope =>
        {
            ModuleDb[] rooms =
            [
                scope.GetRequiredService<PlatformDb>(),
                scope.GetRequiredService<RegistryDb>(),
                scope.GetRequiredService<MonitoringDb>(),
                scope.GetRequiredService<MattersDb>(),
                scope.GetRequiredService<InsightDb>(),
                scope.GetRequiredService<StaffDb>(),
                scope.GetRequiredService<AmbientDb>(),
                scope.GetRequiredService<ExchangeDb>(),
            ];
            rooms.First(room => room.Model.FindEntityType(typeof(T)) is not null).Add(entity);
            var workflow = scope.GetRequiredService<Workflow<T>>();
            await workflow.Commit(entity, workflow.BeginCreate(entity, "test", "测试", default));
            return 0;
        });
        return entity;
    }

    /// <summary>Sets a field that may be set only when the entity is created.</summary>
    public static T With<T>(this T entity, string field, object value)
        where T : IDivisionScoped
    {
        typeof(T).GetProperty(field)!.SetValue(entity, value);
        return entity;
    }

    // Some entities may be created only once a day or a year.
    private static int days;

    /// <summary>A row with something in every field that must have something.</summary>
    public static object Filled(Type type)
    {
        var constructor = type.GetConstructors().MinBy(one => one.GetParameters().Length)!;
        var entity = constructor.Invoke([.. constructor.GetParameters().Select(one => Some(one.ParameterType, one.Name!))]);
        var nullable = new NullabilityInfoContext();
        foreach (var property in type.GetProperties().Where(one => one.CanWrite && nullable.Create(one).WriteState == NullabilityState.NotNull))
            if (property.PropertyType is { IsValueType: false } or { IsEnum: true } or { Name: nameof(DateTimeOffset) or nameof(DateOnly) })
                property.SetValue(entity, Some(property.PropertyType, property.Name));
        return entity;
    }

    private static object? Some(Type type, string name) =>
        type == typeof(string)
            ? name == nameof(IDivisionScoped.Division)
                ? Place
                : NewId.Make()
            : type == typeof(DateTimeOffset)
                ? new DateTimeOffset(2026, 11, 18, 10, 0, 0, TimeSpan.FromHours(8)).AddMilliseconds(name == "Since" ? -Interlocked.Increment(ref days) : 0)
                : type == typeof(DateOnly)
                    ? new DateOnly(2026, 1, 1).AddDays(Interlocked.Increment(ref days))
                    : type.IsEnum
                        ? Enum.GetValues(type).GetValue(0)
                        : type.IsValueType
                            ? Activator.CreateInstance(type)
                            : type.IsArray
                                ? Array.CreateInstance(type.GetElementType()!, 0)
                                : type.IsGenericType && type.IsAssignableFrom(typeof(List<>).MakeGenericType(type.GetGenericArguments()[0]))
                                    ? Activator.CreateInstance(typeof(List<>).MakeGenericType(type.GetGenericArguments()[0]))
                                    : typeof(IEnumerable).IsAssignableFrom(type)
                                        ? Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(type.GetGenericArguments()))
                                        : Filled(type);
}
