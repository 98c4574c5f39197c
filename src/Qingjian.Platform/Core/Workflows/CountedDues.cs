using System.Linq.Expressions;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Deadlines that things keep in their rows and that rest on the working calendar.</summary>
public static class CountedDues
{
    /// <summary>Has such a deadline worked out again when the calendar changes. The inbox follows, and the earlier day stays on the time line.</summary>
    /// <typeparam name="T">The thing.</typeparam>
    /// <typeparam name="TBy">The service that it is counted by, mostly the rulebook.</typeparam>
    /// <param name="services">Of the module.</param>
    /// <param name="name">Chinese name, e.g. 答复期限.</param>
    /// <param name="runs">The things whose deadline is still to be met.</param>
    /// <param name="due">Its last instant, as the row has it.</param>
    /// <param name="count">Sets it from what the row says of its beginning. Changes nothing but the row.</param>
    /// <param name="caveat">Stands behind a day that is not sure, e.g. （暂定）. Its change counts as a move.</param>
    public static IServiceCollection AddDue<T, TBy>(
        this IServiceCollection services,
        string name,
        Expression<Func<T, bool>> runs,
        Func<T, DateTimeOffset?> due,
        Action<T, TBy> count,
        Func<T, string>? caveat = null
    )
        where T : class, IStateful
        where TBy : notnull =>
        services.AddSingleton(
            new Kind(
                (scope, ct) =>
                    scope.GetRequiredService<Workflow<T>>().RecountDue(name, runs, due, entity => count(entity, scope.GetRequiredService<TBy>()), caveat, ct)
            )
        );

    /// <summary>Works one deadline out again now. The parameters are those of <see cref="AddDue"/>.</summary>
    /// <returns>False if somebody else has changed one of the entities meanwhile.</returns>
    public static async Task<bool> RecountDue<T>(
        this Workflow<T> workflow,
        string name,
        Expression<Func<T, bool>> runs,
        Func<T, DateTimeOffset?> due,
        Action<T> count,
        Func<T, string>? caveat,
        CancellationToken ct
    )
        where T : class, IStateful
    {
        ArgumentNullException.ThrowIfNull(workflow);
        // It is tried on copies first, because hardly any deadline moves.
        var moving = (await workflow.All.Where(runs).ToListAsync(ct)).Where(copy => Move(copy) is not null).Select(copy => copy.Id).ToList();
        return await workflow.Amend(moving, runs, "recount", Move, ct) == moving.Count;

        string? Move(T entity)
        {
            var was = Day(entity);
            count(entity);
            return Day(entity) is var now && now != was ? $"按现行工作日历，{name}由{was}重算为{now}" : null;
        }

        string Day(T entity) => due(entity) is { } last ? BeijingTime.InChinese(BeijingTime.DayOf(last)) + caveat?.Invoke(entity) : "不能确定";
    }

    /// <summary>Works out again what was declared here, in a scope of the house. Each thing that moves has a commit of its own.</summary>
    public static async Task Recount(IServiceProvider scope, CancellationToken ct)
    {
        foreach (var kind in scope.GetServices<Kind>())
            await kind.Recount(scope, ct);
    }

    private sealed record Kind(Func<IServiceProvider, CancellationToken, Task> Recount);
}
