using System.Text.Json;

namespace Qingjian.Simulator.People;

/// <summary>One piece of the demo city's work. It is tried in each round until it is done.</summary>
/// <param name="name">Stands in the log.</param>
/// <param name="work">Answers false while it waits for something.</param>
/// <param name="period">The work is due again when this changes; without it, it is done once.</param>
internal sealed class Chore(string name, Func<CancellationToken, Task<bool>> work, Func<object>? period = null)
{
    private object? doneFor;

    public Chore(string name, Func<CancellationToken, Task> work, Func<object>? period = null)
        : this(name, ct => ToEnd(work(ct)), period) { }

    /// <summary>Whether the chore has been tried once.</summary>
    public bool WasTried { get; private set; }

    /// <summary>Answers whether all are done. One that fails does not hold up the next.</summary>
    public static async Task<bool> InOrder(IEnumerable<Chore> chores, Action afterEach, TimeProvider clock, CancellationToken ct)
    {
        var all = true;
        foreach (var chore in chores)
        {
            all &= await chore.Try(clock, ct);
            chore.WasTried = true;
            afterEach();
        }
        return all;
    }

    /// <summary>Logs a refusal, and answers false for it.</summary>
    public static async Task<bool> Attempt(string name, Func<Task<bool>> work)
    {
        try
        {
            return await work();
        }
        catch (Exception fault)
            when (fault is HttpRequestException or JsonException or KeyNotFoundException or InvalidOperationException or IndexOutOfRangeException
                || fault.InnerException is TimeoutException
            )
        {
            Console.Error.WriteLine($"{name} failed: {fault.Message}");
            return false;
        }
    }

    private static async Task<bool> ToEnd(Task running)
    {
        await running;
        return true;
    }

    private async Task<bool> Try(TimeProvider clock, CancellationToken ct)
    {
        var (due, began) = (period?.Invoke() ?? name, clock.GetTimestamp());
        if (due.Equals(doneFor))
            return true;
        if (!await Attempt(name, () => work(ct)))
            return false;
        if (doneFor is null)
            Console.WriteLine($"{name} took {(int)clock.GetElapsedTime(began).TotalSeconds} s");
        doneFor = due;
        return true;
    }
}
