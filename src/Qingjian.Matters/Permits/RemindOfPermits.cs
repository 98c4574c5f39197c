using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Matters.Permits;

/// <summary>A due day of which the enterprise was notified. It refers to no source, so it never prevents an import from being undone.</summary>
internal sealed class PermitReminder : IDivisionScoped
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public DateOnly DueOn { get; init; }
}

/// <summary>Notifies each enterprise once of what will soon be due. Nothing is sent about a day that has passed.</summary>
[Job("排污许可事项提醒")]
internal sealed class RemindOfPermits(MattersDb db, PermitCalendar calendar) : QueuedJob("permit")
{
    public const string Kind = "permit.due";

    private List<PermitDue> unremindedDues = [];

    protected override ModuleDb Db => db;

    protected override bool Daily => true;

    public static string DescribeDues(IReadOnlyList<PermitDue> dues) => dues[0].Title + (dues.Count > 1 ? $"等{dues.Count}项" : "");

    /// <summary>One message for the due days of one enterprise. It quotes no words that a person typed.</summary>
    public static OutsideNotice BuildNotice(IReadOnlyList<PermitDue> dues)
    {
        var first = dues.MinBy(due => due.DueOn)!;
        return new(Kind, "", $"{BeijingTime.InChinese(first.DueOn)}到期", first.Firm.Division, first.Firm.Id, ["enterprise"])
        {
            Path = $"/permits/{first.Firm.Id}",
            InPerson = true,
        };
    }

    protected override async Task<List<string>> Find(string[]? changed, CancellationToken ct)
    {
        var soon = (await calendar.ListCurrentDues(new(changed), ct)).FindAll(due => due.State == PermitDueState.Soon);
        var (today, keys) = (db.Today, changed is null ? null : soon.Select(KeyOf).ToArray());
        var remindedKeys = (await FilterChanged(db.Set<PermitReminder>().Where(each => each.DueOn >= today).Select(each => each.Id), keys, ct)).ToHashSet();
        unremindedDues = soon.FindAll(due => !remindedKeys.Contains(KeyOf(due)));
        return [.. unremindedDues.Select(due => due.Firm.Id).Distinct()];
    }

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        List<AuditRecord> audits = [];
        foreach (var firmDues in unremindedDues.GroupBy(due => due.Firm.Id))
        {
            var reminders = firmDues
                .Select(due => new PermitReminder
                {
                    Id = KeyOf(due),
                    Division = due.Firm.Division,
                    DueOn = due.DueOn,
                })
                .ToList();
            db.AddRange(reminders);
            audits.Add(
                new AuditRecord("permit.remind", "permit", firmDues.Key, $"提醒{firmDues.First().Firm.Name}：{DescribeDues([.. firmDues])}")
                {
                    Rows = reminders,
                }.Publish(BuildNotice([.. firmDues]))
            );
        }
        await db.CommitAll(audits, ct);
    }

    private static string KeyOf(PermitDue due) => PermitKey.Of(due.Id, $"{due.DueOn:O}");
}
