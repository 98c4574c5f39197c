using Qingjian.Simulator.Past;

namespace Qingjian.Simulator.People;

/// <summary>The time between two steps of a matter.</summary>
internal readonly record struct Pause(int Workdays = 0, int Minutes = 0);

/// <param name="Age">Working days since it began.</param>
/// <param name="Steps">Does the work, and yields wherever time has to pass.</param>
internal sealed record Matter(string Name, int Age, IAsyncEnumerable<Pause> Steps);

/// <summary>Plays matters side by side, each step at its own office hour of a working day.</summary>
/// <param name="moveTo">Moves the clock forward.</param>
internal sealed class Diary(Workdays workdays, TimeProvider clock, Action<DateTimeOffset> moveTo)
{
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);
    private readonly Random chance = new(77);

    /// <summary>For a server on the real time, which cannot wait.</summary>
    public static async Task AtOnce(IAsyncEnumerable<Pause> steps) => await steps.CountAsync();

    /// <summary>A matter that is refused stays where it is, and the others go on.</summary>
    public async Task Play(IEnumerable<Matter> matters, DateOnly today)
    {
        var due = new PriorityQueue<(string Name, IAsyncEnumerator<Pause> Steps), DateTimeOffset>();
        // Each begins in the morning, so that a visit of the same day ends before the evening.
        foreach (var matter in matters)
            due.Enqueue((matter.Name, matter.Steps.GetAsyncEnumerator()), FirstHourOn(workdays.After(today, -matter.Age), morning: true));
        while (due.TryDequeue(out var matter, out var at))
        {
            moveTo(at);
            if (await Chore.Attempt(matter.Name, () => matter.Steps.MoveNextAsync().AsTask()))
                due.Enqueue(matter, After(matter.Steps.Current));
        }
    }

    private DateTimeOffset After(Pause pause)
    {
        var at = clock.GetUtcNow().ToOffset(Beijing).AddMinutes(pause.Minutes + chance.Next(6));
        return pause.Workdays > 0 || at.Hour >= 18 ? FirstHourOn(workdays.After(DateOnly.FromDateTime(at.DateTime), Math.Max(1, pause.Workdays)))
            : at.Hour is 12 or 13 ? at.AddHours(2)
            : at;
    }

    private DateTimeOffset FirstHourOn(DateOnly day, bool morning = false) =>
        new DateTimeOffset(day, !morning && chance.Next(3) == 0 ? new(14, 0) : new(8, 40), Beijing).AddSeconds(chance.Next(30 * 60));
}
