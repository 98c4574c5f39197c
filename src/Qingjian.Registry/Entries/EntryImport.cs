using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Entries;

/// <summary>A list of entries of one kind: boilers, hazardous wastes, permits. What is in the file already is changed by it.</summary>
internal sealed class EntryImport(string code, int place, RegistryDb db, ISources sources, EntryLaw law, IThirdParties bodies) : IImportKind
{
    private const string From = "起始日期",
        Until = "截止日期",
        Origin = "来源",
        Note = "备注",
        ValidTo = "valid_to";

    private static readonly string[] Terms = ["有效期止", "有效期限", "有效期", "有效日期", "有效期起止", "许可证有效期", "许可证有效期限", "证书有效期"];

    private EntryKind Kind => law.Now.Find(code)!;

    public string Key => $"entry-{code}";
    public string Name => Kind.Name;
    public string Group => Kind.Group;
    public Permission Duty => Permission.EditSources;
    public int Order => 1000 + place;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var offered = Kind.Fields.Any(field => field.Type == EntryFieldType.Agency) ? await bodies.Offered(ct) : [];
        return
        [
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或者全称。", Required: true, Width: 32) { Also = Owners.EnterpriseAlso },
            .. Kind.Fields.Select(field => new TemplateColumn(
                TitleOf(field),
                field.Hint ?? $"{field.Name}。",
                field.Required,
                field.Choices.Count > 0 ? field.Choices : null,
                field.Example ?? "",
                field.Type == EntryFieldType.Long ? 36 : 18
            )
            {
                Also =
                    field.Code == ValidTo ? Terms
                    : field.Unit is null ? []
                    : [field.Name],
                Offers = field.Type == EntryFieldType.Agency ? offered : [],
            }),
            new(Origin, "不填为本局登记。", Choices: [.. law.Now.Origins.Select(origin => origin.Name)], Width: 14),
            new(From, "自哪一天起是这样；不清楚的留空。", Width: 12) { Also = ["有效期起"] },
            new(Until, "到哪一天为止；仍然有效的留空。", Width: 12) { Also = Terms },
            new(Note, "其他说明。", Width: 24) { Also = ["说明", "备注说明"] },
        ];
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var kind = Kind;
        var owners = await sources.Owners(ct);
        var barred = await bodies.Now(ct);
        var known = (await db.Entries.AsNoTracking().Where(e => e.Kind == code).ToListAsync(ct)).ToDictionary(KeyOf);
        var kinds = kind.For.Count > 0 ? await db.Enterprises.AsNoTracking().ToDictionaryAsync(e => e.Id, e => e.Kind, ct) : [];
        var seen = new Dictionary<(string?, string, string), string>();
        var titles = kind.Fields.ToDictionary(field => field.Code, TitleOf);
        (titles["until"], titles["note"]) = (Until, Note);
        IReadOnlyList<(string, string)> origins = [.. law.Now.Origins.Select(origin => (origin.Name, origin.Code))];
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var owner = owners.Enterprise(cells);
            var from = cells.Day(From) ?? cells.StartOfTerm(titles.GetValueOrDefault(ValidTo, Until)) ?? cells.StartOfTerm(Until);
            cells.Fills(From, from, "没有填写，取有效期的第一天。");
            var form = new EntryForm(
                code,
                kind.Fields.ToDictionary(field => field.Code, field => Answer(cells, field, from)),
                cells.Choice(Origin, origins, "bureau"),
                from,
                cells.LastDay(Until, from),
                Note: cells.Text(Note)
            );
            // An exported list masks telephone numbers; when it is imported again, such a cell changes nothing.
            if (owner is not null && known.TryGetValue((owner.Id, kind.NameOf(Filled(form)), form.Origin!), out var stored))
                form = form.Over(stored, kind);
            var answers = form.Read(kind, cells.Faults, barred);
            foreach (
                var field in kind.Fields.Where(field =>
                    field.Type != EntryFieldType.Phone || !cells.Text(TitleOf(field)).Contains('*', StringComparison.Ordinal)
                )
            )
                if (answers.TryGetValue(field.Code, out var answer))
                    cells.Stores(TitleOf(field), answer);
            if (owner is null)
                return cells.Close(titles, () => Task.FromResult<AuditRecord?>(null));
            if (kinds.TryGetValue(owner.Id, out var source) && law.Now.Unfit(kind, source) is { } unfit)
                cells.Fault(Owners.EnterpriseTitle, unfit);
            var made = EntryActions.Make(owner.Id, owner.Division, kind, form, answers, db.Caller);
            var named = TitleOf(kind.Fields.First(field => kind.Single || kind.NamedBy.StartsWith(field.Code, StringComparison.Ordinal)));
            if ((kind.Single || made.Name.Length > 0) && !seen.TryAdd(KeyOf(made), row.Place()))
                cells.Fault(named, $"与{seen[KeyOf(made)]}重复。");
            if (!known.TryGetValue(KeyOf(made), out var registered))
                return cells.Close(titles, () => Take(made, kind));
            if (!changes)
                cells.Known(named, $"“{owner.Name}”已有{kind.Name}“{made.Name}”；要按文件更改，请勾选“更改已登记的内容”。");
            return cells.Close(titles, () => Change(registered.Id, kind, form, answers, ct)) with
            {
                Changes = [.. Differences(registered, answers, kind, columns), .. OtherDays(registered, form, columns)],
            };
        }
    }

    private static Dictionary<string, string> Filled(EntryForm form) =>
        form.Answers.Where(answer => answer.Value is not null).ToDictionary(answer => answer.Key, answer => answer.Value!);

    private Task<AuditRecord?> Take(Entry made, EntryKind kind)
    {
        db.Entries.Add(made);
        return Task.FromResult<AuditRecord?>(EntryActions.Told(kind, made, "导入"));
    }

    // A blank cell does not erase a stored value.
    private async Task<AuditRecord?> Change(string id, EntryKind kind, EntryForm form, IReadOnlyDictionary<string, string> answers, CancellationToken ct)
    {
        var row = await db.Entries.SingleAsync(e => e.Id == id, ct);
        var whole = row.Answers.Concat(answers).GroupBy(answer => answer.Key).ToDictionary(same => same.Key, same => same.Last().Value);
        var told = EntryActions.Changed(kind, row, whole, "按导入的清单更改");
        EntryActions.Put(
            row,
            kind,
            form with
            {
                From = form.From ?? row.From,
                Until = form.Until ?? row.Until,
                Note = string.IsNullOrEmpty(form.Note) ? row.Note : form.Note,
            },
            whole,
            db.Caller
        );
        return told;
    }

    private static List<CellChange> Differences(
        Entry registered,
        IReadOnlyDictionary<string, string> answers,
        EntryKind kind,
        IReadOnlyList<TemplateColumn> columns
    ) =>
        [
            .. kind
                .Fields.Where(field => answers.ContainsKey(field.Code) && registered.Answers.GetValueOrDefault(field.Code, "") != answers[field.Code])
                .Select(field => new CellChange(
                    columns.Index().First(column => column.Item.Title == TitleOf(field)).Index,
                    registered.Answers.GetValueOrDefault(field.Code, ""),
                    answers[field.Code]
                )),
        ];

    private static IEnumerable<CellChange> OtherDays(Entry registered, EntryForm form, IReadOnlyList<TemplateColumn> columns) =>
        new (string Title, DateOnly? Was, DateOnly? Now)[] { (From, registered.From, form.From), (Until, registered.Until, form.Until) }
            .Where(day => day.Now is not null && day.Now != day.Was)
            .Select(day => new CellChange(columns.Index().Last(column => column.Item.Title == day.Title).Index, $"{day.Was:O}", $"{day.Now:O}"));

    private static string? Answer(Cells cells, EntryField field, DateOnly? from) =>
        field.Code == ValidTo ? cells.LastDay(TitleOf(field), from)?.ToString("O", CultureInfo.InvariantCulture)
        : field.Type == EntryFieldType.Choice ? cells.Choice<string?>(TitleOf(field), [.. field.Choices.Select(choice => (choice, (string?)choice))], null)
        : cells.Optional(TitleOf(field));

    private static (string?, string, string) KeyOf(Entry entry) => (entry.EnterpriseId, entry.Name, entry.Origin);

    private static string TitleOf(EntryField field) => field.Unit is null ? field.Name : $"{field.Name}（{field.Unit}）";
}
