using Qingjian.Exchange.Forms;
using Qingjian.Platform.Messaging.Upward;
using static Qingjian.Exchange.OutsideEntries.OutsideEntryState;

namespace Qingjian.Exchange.OutsideEntries;

/// <summary>Creates an entry for each matter that a higher-level system requires, and reopens it when the matter changes. A step on a matter queues it. Changes
/// without such a step, such as in the file of its source, are found by the daily pass.</summary>
[Job("列出要录入外部系统的事项")]
internal sealed class KeepEntries(ExchangeDb db, UpwardForms forms, IWorkingDays calendar, IOfficers officers, Workflow<OutsideEntry> workflow, LiveSignals live)
    : QueuedJob("outside")
{
    // A case may be closed long after it was filed, and a pass chooses cases by their filing.
    private const int YearsBack = 3;

    private readonly Dictionary<string, string> names = [];

    protected override ModuleDb Db => db;
    protected override bool Daily => true;

    protected override async Task<List<string>> Find(string[]? changed, CancellationToken ct)
    {
        if (changed is not null)
            return [.. changed];
        var ids = await db.Entries.Where(entry => entry.State != Waived).Select(entry => entry.MatterId).ToHashSetAsync(ct);
        foreach (var (form, systems) in await Used(ct))
            if (systems.Where(one => !one.Stopped).Min(one => (DateOnly?)one.Since) is { } since)
                await foreach (var fields in forms.Rows(form.Subject)!.Read(since.AddYears(-YearsBack), null, ct))
                    if (OutsideSystem.For(systems, fields.Matter.Division) is { } system && DayOf(fields, system) is not null)
                        ids.Add(fields.Matter.Id);
        return [.. ids];
    }

    protected override async Task WorkOn(List<string> ids, CancellationToken ct)
    {
        var secret = await db.CaseSeals.Where(seal => ids.Contains(seal.ObjectId)).Select(seal => seal.ObjectId).ToHashSetAsync(ct);
        foreach (var (form, systems) in await Used(ct))
        {
            var matters = await forms
                .Rows(form.Subject)!
                .Read(null, [.. ids.Except(secret)], ct)
                .ToDictionaryAsync(each => each.Matter.Id, cancellationToken: ct);
            var supplied = await Supplement.Of(db, form.Name, ids, ct);
            var entries = await db
                .Entries.AsNoTracking()
                .Where(one => one.FormName == form.Name && ids.Contains(one.MatterId))
                .ToDictionaryAsync(one => one.MatterId, ct);
            var (whole, asFile) = (new FormFiller(form, personal: true), new FormFiller(form));
            var (moves, fresh) = (new Dictionary<string, FollowMatter.Found>(), 0);
            foreach (var id in ids)
            {
                var (entry, fields) = (entries.GetValueOrDefault(id), matters.GetValueOrDefault(id));
                var found = await Wanted(entry, fields, systems, Cells, ct);
                if (entry is null && found is { State: Waiting, Matter: { } matter })
                    fresh += Add(form, matter, found);
                else if (entry is { State: not Waived } && found.Against(entry) is not null)
                    moves[entry.Id] = found;

                Dictionary<string, string> Cells() =>
                    form.ByHeading((entry!.ByFile ? asFile : whole).Fill(fields!, heading => supplied.GetValueOrDefault((id, heading))).Cells);
            }
            if (fresh > 0)
            {
                await db.Commit(new AuditRecord("outside-entry.list", OutsideEntry.Type, "list", $"{fresh}个事项要录入“{form.Name}”"), ct);
                live.Raise(OutsideEntry.StateMachine.Topic);
                live.Raise("inbox");
            }
            // An entry that a person changed meanwhile is skipped; that change queued it again.
            await workflow.RunOnEach<FollowMatter, FollowMatter.Found>(
                moves.Keys,
                entry => entry.Version == entries[entry.MatterId].Version ? moves[entry.Id] : null,
                ct
            );
        }
    }

    private async Task<FollowMatter.Found> Wanted(
        OutsideEntry? entry,
        MatterFields? fields,
        List<OutsideSystem> systems,
        Func<Dictionary<string, string>> cells,
        CancellationToken ct
    )
    {
        var entered = entry?.Cells is not null;
        if (fields is null || OutsideSystem.For(systems, fields.Matter.Division) is not { } system || (!entered && DayOf(fields, system) is null))
            return new(entered && entry!.State != Changed ? entry.State : Lapsed);
        var changes = entered ? string.Join('、', entry!.Differing(cells())) : "";
        var from =
            !entered ? DayOf(fields, system)!.Value
            : entry!.State == Changed ? entry.RunsFrom
            : db.Today;
        var due = BeijingTime.EndOf(calendar.After(from, system.WorkingDays));
        IReadOnlyList<string> people =
            system.PersonId is { } one ? [one]
            : system.TakesFile ? []
            : fields.Matter.People;
        foreach (var person in people.Where(each => !names.ContainsKey(each)))
            names[person] = (await officers.Person(person, ct))?.Name ?? "承办人员";
        return new(
            !entered ? Waiting
                : changes.Length > 0 ? Changed
                : Entered,
            fields.Matter
        )
        {
            Party = fields.Party,
            Persons = string.Join('、', people.Select(person => names[person])),
            People = NameList.Of(people),
            Changes = changes,
            RunsFrom = from,
            DueAt = !entered && fields.OuterDueAt is { } outer && outer < due ? outer : due,
        };
    }

    private int Add(UpwardForm form, ReportedMatter matter, FollowMatter.Found found)
    {
        var entry = new OutsideEntry
        {
            Id = NewId.Make(),
            Division = matter.Division,
            FormName = form.Name,
            MatterId = matter.Id,
            Matter = matter,
            Title = matter.Title,
            Party = found.Party,
            Persons = found.Persons,
            People = found.People,
            ListedAt = db.Now,
        };
        found.Onto(entry);
        workflow.AddNew(entry, "list", $"要录入{form.Name}");
        return 1;
    }

    private static DateOnly? DayOf(MatterFields fields, OutsideSystem system) =>
        fields.Value(system.DayField) is DateOnly day && day >= system.Since ? day : null;

    private async Task<List<(UpwardForm Form, List<OutsideSystem> Systems)>> Used(CancellationToken ct)
    {
        var systems = (await db.Systems.AsNoTracking().ToListAsync(ct)).ToLookup(one => one.FormName);
        return systems.Count == 0
            ? []
            :
            [
                .. from form in await forms.All(ct)
                where systems.Contains(form.Name) && forms.Rows(form.Subject) is not null
                select (form, systems[form.Name].ToList()),
            ];
    }
}
