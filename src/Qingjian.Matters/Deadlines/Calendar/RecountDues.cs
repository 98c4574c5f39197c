namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>Keeps the <see cref="CountedDues"/> of all modules consistent with the calendar. As a job it finds a year that came with a new build, and finishes
/// what a crash or a user's action interrupted.</summary>
[Job(Title)]
[StoredName("matters.recount-dues", Title = Title)]
internal sealed class RecountDues(IServiceProvider scope) : IHandle<CalendarYearLoaded>, IRecurringJob
{
    private const string Title = "按工作日历重算办理期限";

    public Task HandleEvent(CalendarYearLoaded message, CancellationToken ct) => Run(ct);

    public Task Run(CancellationToken ct) => CountedDues.Recount(scope, ct);
}
