using System.Linq.Expressions;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Deadlines that are stored in entities' rows and depend on the working calendar.</summary>
public static class CountedDues
{
    /// <summary>Registers a deadline to be recalculated when the calendar changes. The inbox is updated too, and the earlier date stays in the
    /// history.</summary>
    /// <typeparam name="T">The entity type.</typeparam>
    /// <typeparam name="TBy">The service that calculates the deadline, usually the rulebook.</typeparam>
    /// <param name="services">The module's services.</param>
    /// <param name="name">Chinese name, e.g. 答复期限.</param>
    /// <param name="isRunning">The entities whose deadline is still to be met.</param>
    /// <param name="due">The last instant of the deadline, as stored in the row.</param>
    /// <param name="recalculate">Sets the deadline from the start that the row records. Changes nothing but the row.</param>
    /// <param name="caveat">Text appended to an uncertain day, e.g. （暂定）. A change of this text counts as a change of the deadline.</param>
    public static IServiceCollection AddDue<T, TBy>(
        this IServiceCollection services,
        string name,
        Expression<Func<T, bool>> isRunning,
        Func<T, DateTimeOffset?> due,
        Action<T, TBy> recalculate,
        Func<T, string>? caveat = null
    )
        where T : class, IStateful
        where TBy : notnull =>
        services.AddSingleton(
            new DueRecounter(
                (scope, ct) =>
                    scope
                        .GetRequiredService<Workflow<T>>()
                        .RecountDue(name, isRunning, due, entity => recalculate(entity, scope.GetRequiredService<TBy>()), caveat, ct)
            )
        );

    /// <summary>Works one deadline out again now. The parameters are those of <see cref="AddDue"/>.</summary>
    /// <returns>False if somebody else has changed one of the entities meanwhile.</returns>
    public static async Task<bool> RecountDue<T>(
        this Workflow<T> workflow,
        string name,
        Expression<Func<T, bool>> isRunning,
        Func<T, DateTimeOffset?> due,
        Action<T> recalculate,
        Func<T, string>? caveat,
        CancellationToken ct
    )
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(workflow);
        // It is tried on copies first, because hardly any deadline moves.
        var moving = (await workflow.All.Where(isRunning).ToListAsync(ct)).Where(copy => RecalculateDue(copy) is not null).Select(copy => copy.Id).ToList();
        return await workflow.AmendEach(moving, isRunning, "recount", RecalculateDue, ct) == moving.Count;

        string? RecalculateDue(T entity)
        {
            var formerDay = FormatDueDay(entity);
            recalculate(entity);
            return FormatDueDay(entity) is var now && now != formerDay ? $"按现行工作日历，{name}由{formerDay}重算为{now}" : null;
        }

        string FormatDueDay(T entity) => due(entity) is { } last ? BeijingTime.InChinese(BeijingTime.DayOf(last)) + caveat?.Invoke(entity) : "不能确定";
    }

    /// <summary>Recalculates what was registered here; call it in a scope of the system user. Each entity that changes has its own commit.</summary>
    public static async Task Recount(IServiceProvider scope, CancellationToken ct)
    {
        foreach (var kind in scope.GetServices<DueRecounter>())
            await kind.Recount(scope, ct);
    }

    private sealed record DueRecounter(Func<IServiceProvider, CancellationToken, Task> Recount);
}
