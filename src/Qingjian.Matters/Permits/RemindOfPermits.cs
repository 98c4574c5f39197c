using Qingjian.Platform.Messages;
using Qingjian.Platform.Schedule;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Permits;

/// <summary>A due day of which the enterprise was told. It names no source, so that it keeps no import from being undone.</summary>
internal sealed class PermitReminder : IScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public DateOnly DueOn { get; init; }
}

/// <summary>Tells each enterprise once of what will soon be due. Nothing is sent about a day that has passed.</summary>
[Job("排污许可事项提醒")]
internal sealed class RemindOfPermits(MattersDb db, PermitCalendar calendar) : QueuedJob("permit")
{
    public const string Kind = "permit.due";

    // For more enterprises than these it is quicker to work out the calendar of all.
    private const int OneByOne = 200;

    private ILookup<string, PermitDue>? ofAll;
    private List<PermitDue> untold = [];

    protected override ModuleDb Db => db;

    protected override bool Daily => true;

    public static string Named(IReadOnlyList<PermitDue> dues) => dues[0].Title + (dues.Count > 1 ? $"等{dues.Count}项" : "");

    /// <summary>One message for the due days of one enterprise. It quotes no words that a person typed.</summary>
    public static OutsideNotice Notice(IReadOnlyList<PermitDue> dues)
    {
        var first = dues.MinBy(due => due.DueOn)!;
        return new(Kind, "", $"{BeijingTime.InChinese(first.DueOn)}到期", first.Firm.Division, first.Firm.Id, ["enterprise"])
        {
            Path = $"/permits/{first.Firm.Id}",
            InPerson = true,
        };
    }

    protected override async Task<List<string>> Find(string[]? changed, CancellationToken stop)
    {
        var soon = await Soon(changed, stop);
        var (today, keys) = (db.Today, changed is null ? null : soon.Select(KeyOf).ToArray());
        var told = (await Among(db.Set<PermitReminder>().Where(each => each.DueOn >= today).Select(each => each.Id), keys, stop)).ToHashSet();
        untold = soon.FindAll(due => !told.Contains(KeyOf(due)));
        return [.. untold.Select(due => due.Firm.Id).Distinct()];
    }

    protected override async Task WorkOn(List<string> ids, CancellationToken stop)
    {
        foreach (var same in untold.GroupBy(due => due.Firm.Id))
        {
            db.AddRange(
                same.Select(due => new PermitReminder
                {
                    Id = KeyOf(due),
                    Division = due.Firm.Division,
                    DueOn = due.DueOn,
                })
            );
            await db.Commit(new Act("permit.remind", "permit", same.Key, $"提醒{same.First().Firm.Name}：{Named([.. same])}").Tell(Notice([.. same])), stop);
            db.ChangeTracker.Clear();
        }
    }

    private async Task<List<PermitDue>> Soon(string[]? firms, CancellationToken stop)
    {
        if (firms is null)
            return await Of(null);
        if (firms.Length > OneByOne)
            ofAll ??= (await Of(null)).ToLookup(due => due.Firm.Id);
        List<PermitDue> soon = [];
        foreach (var firm in firms)
            soon.AddRange(ofAll?[firm] ?? await Of(firm));
        return soon;

        async Task<List<PermitDue>> Of(string? firm) => (await calendar.Dues(firm, stop)).FindAll(due => due.State == PermitDueState.Soon);
    }

    private static string KeyOf(PermitDue due) => PermitKey.Of(due.Id, $"{due.DueOn:O}");
}
