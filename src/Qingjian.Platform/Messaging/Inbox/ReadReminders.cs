using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>Reads the reminders that colleagues have given each other.</summary>
internal sealed class ReadReminders(PlatformDb db, NextSteps steps)
{
    private const int DaysShown = 7;

    /// <summary>A reminder of a step that is still the caller's.</summary>
    internal sealed record Received(string ByName, DateTimeOffset At, string Step, string Title, string Path);

    /// <summary>The ids among these of entities whose colleagues were reminded today.</summary>
    public async Task<HashSet<string>> FindRemindedToday(IEnumerable<string> objectIds, CancellationToken ct)
    {
        var ids = objectIds.Select(id => Reminder.IdOf(id, db.Today)).ToList();
        return await db.Set<Reminder>().Where(each => ids.Contains(each.Id)).Select(each => each.ObjectId).ToHashSetAsync(ct);
    }

    /// <summary>The latest reminder of each of the caller's steps within the last week, the latest first.</summary>
    public async Task<List<Received>> ListReceived(CancellationToken ct)
    {
        var (since, mark) = (db.Now.AddDays(-DaysShown), $"|{db.Caller.PersonId}|");
        var reminders = await db.Set<Reminder>()
            .AsNoTracking()
            .Where(each => each.At >= since && each.People.Contains(mark))
            .OrderByDescending(each => each.At)
            .ThenBy(each => each.Id)
            .ToListAsync(ct);
        if (reminders.Count == 0)
            return [];
        var own = (await steps.Load(reminders.ConvertAll(each => each.ObjectId), ct)).Own;
        return
        [
            .. from reminder in reminders.DistinctBy(each => each.ObjectId)
            let entry = own.GetValueOrDefault(reminder.ObjectId)
            where entry is not null && entry.Step == reminder.Step
            select new Received(reminder.ByName, reminder.At, entry.Step, entry.Title, entry.Path),
        ];
    }
}
