using Qingjian.Matters.Deadlines.Calendar;

namespace Qingjian.Matters.Deadlines;

/// <summary>How the entities of this feature map to tables.</summary>
internal static class DeadlineTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<CalendarYearRow>(year =>
        {
            year.Property(y => y.Moved).AsJson();
            year.Ignore(y => y.File);
        });
        model.Entity<DeadlineInstance>(clock =>
        {
            clock.Property(c => c.Pauses).AsJson();
            clock.Property(c => c.Extensions).AsJson();
            clock.Property(c => c.Working).AsJson();
            clock.Property(c => c.Earlier).AsJson();
            clock.Ignore(c => c.Shown).Ignore(c => c.Watched).Ignore(c => c.EndsAt);
        });
    }
}
