using System.Linq.Expressions;

namespace Qingjian.Platform.Lives;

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
        where T : class, ILiving
        where TBy : notnull
    {
        return services.AddSingleton(new Kind(Recount));

        async Task Recount(IServiceProvider scope, CancellationToken stop)
        {
            var (desk, by) = (scope.GetRequiredService<Desk<T>>(), scope.GetRequiredService<TBy>());
            // Tried on copies first: hardly any moves.
            var copies = await desk.All.Where(runs).ToListAsync(stop);
            await desk.Amend(copies.Where(copy => Move(copy, by) is not null).Select(copy => copy.Id), runs, "recount", thing => Move(thing, by), stop);
        }

        string? Move(T thing, TBy by)
        {
            var was = Day(thing);
            count(thing, by);
            return Day(thing) is var now && now != was ? $"按现行工作日历，{name}由{was}重算为{now}" : null;
        }

        string Day(T thing) => due(thing) is { } last ? BeijingTime.InChinese(BeijingTime.DayOf(last)) + caveat?.Invoke(thing) : "不能确定";
    }

    /// <summary>Has the stored inbox items of these things written again where this build gives other steps or days.</summary>
    public static IServiceCollection AddDueTurns<T>(this IServiceCollection services, Expression<Func<T, bool>> runs)
        where T : class, ILiving => services.AddSingleton(new Kind((scope, stop) => OutdatedTurns.Rewrite(scope.GetRequiredService<Desk<T>>().Db, runs, stop)));

    /// <summary>Works out again what was declared here, in a scope of the house. Each thing that moves has a commit of its own.</summary>
    public static async Task Recount(IServiceProvider scope, CancellationToken stop)
    {
        foreach (var kind in scope.GetServices<Kind>())
            await kind.Recount(scope, stop);
    }

    private sealed record Kind(Func<IServiceProvider, CancellationToken, Task> Recount);
}
