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

    private static readonly string[] ValidityHeadings =
    [
        "有效期止",
        "有效期限",
        "有效期",
        "有效日期",
        "有效期起止",
        "许可证有效期",
        "许可证有效期限",
        "证书有效期",
    ];

    private EntryKind Kind => law.Now.Find(code)!;

    public string Key => $"entry-{code}";
    public string Name => Kind.Name;
    public string Group => Kind.Group;
    public Permission Duty => Permission.EditSources;
    public int Order => 1000 + place;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var offered = Kind.Fields.Any(field => field.Type == EntryFieldType.Agency) ? await bodies.ListOfferedNames(ct) : [];
        return
        [
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或全称。", Required: true, Width: 32) { Also = Owners.EnterpriseHeadings },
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
                    field.Code == ValidTo ? ValidityHeadings
                    : field.Unit is null ? []
                    : [field.Name],
                Offers = field.Type == EntryFieldType.Agency ? offered : [],
            }),
            new(Origin, "不填默认为本局登记。", Choices: [.. law.Now.Origins.Select(origin => origin.Name)], Width: 14),
            new(From, "起始日期；不详可留空。", Width: 12) { Also = ["有效期起"] },
            new(Until, "截止日期；仍然有效的留空。", Width: 12) { Also = ValidityHeadings },
            new(Note, "其他说明。", Width: 24) { Also = ["说明", "备注说明"] },
        ];
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var kind = Kind;
        var owners = await sources.LoadOwners(ct);
        var barred = await bodies.LoadBars(ct);
        var storedEntries = (await db.Entries.AsNoTracking().Where(e => e.Kind == code).ToListAsync(ct)).ToDictionary(KeyOf);
        var kinds = kind.For.Count > 0 ? await db.Enterprises.AsNoTracking().ToDictionaryAsync(e => e.Id, e => e.Kind, ct) : [];
        var earlierRows = new Dictionary<(string?, string, string), string>();
        var titles = kind.Fields.ToDictionary(field => field.Code, TitleOf);
        (titles["until"], titles["note"]) = (Until, Note);
        IReadOnlyList<(string, string)> origins = [.. law.Now.Origins.Select(origin => (origin.Name, origin.Code))];
        return row => ValueTask.FromResult(Check(row));

        CheckedRow Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var owner = owners.FindEnterprise(cells);
            var from = cells.Day(From) ?? cells.StartOfTerm(titles.GetValueOrDefault(ValidTo, Until)) ?? cells.StartOfTerm(Until);
            cells.ReportFilled(From, from, "未填写，取有效期的第一天。");
            var form = new EntryForm(
                code,
                kind.Fields.ToDictionary(field => field.Code, field => ReadAnswer(cells, field, from)),
                cells.Choice(Origin, origins, "bureau"),
                from,
                cells.LastDay(Until, from),
                Note: cells.Text(Note)
            );
            // An exported list masks telephone numbers; when it is imported again, such a cell changes nothing.
            if (owner is not null && storedEntries.TryGetValue((owner.Id, kind.NameOf(GetFilledAnswers(form)), form.Origin!), out var stored))
                form = form.UnmaskPhones(stored, kind);
            var answers = form.Read(kind, cells.Faults, barred);
            foreach (
                var field in kind.Fields.Where(field =>
                    field.Type != EntryFieldType.Phone || !cells.Text(TitleOf(field)).Contains('*', StringComparison.Ordinal)
                )
            )
                if (answers.TryGetValue(field.Code, out var answer))
                    cells.ReportStored(TitleOf(field), answer);
            if (owner is null)
                return cells.ToCheckedRow(titles, () => Task.FromResult<AuditRecord?>(null));
            if (kinds.TryGetValue(owner.Id, out var source) && law.Now.CheckKindApplies(kind, source) is { } kindFault)
                cells.AddFault(Owners.EnterpriseTitle, kindFault);
            var entry = EntryActions.CreateEntry(owner.Id, owner.Division, kind, form, answers, db.Caller);
            var nameTitle = TitleOf(kind.Fields.First(field => kind.Single || kind.NamedBy.StartsWith(field.Code, StringComparison.Ordinal)));
            if ((kind.Single || entry.Name.Length > 0) && !earlierRows.TryAdd(KeyOf(entry), row.DescribePlace()))
                cells.AddFault(nameTitle, $"与{earlierRows[KeyOf(entry)]}重复。");
            if (!storedEntries.TryGetValue(KeyOf(entry), out var registered))
                return cells.ToCheckedRow(titles, () => AddEntry(entry, kind));
            if (!changes)
                cells.MarkKnown(nameTitle, $"“{owner.Name}”已有{kind.Name}“{entry.Name}”；如需按文件更改，请勾选“更改已登记的内容”。");
            return cells.ToCheckedRow(titles, () => UpdateEntry(registered.Id, kind, form, answers, ct)) with
            {
                Changes = [.. ListAnswerChanges(registered, answers, kind, columns), .. ListDateChanges(registered, form, columns)],
            };
        }
    }

    private static Dictionary<string, string> GetFilledAnswers(EntryForm form) =>
        form.Answers.Where(answer => answer.Value is not null).ToDictionary(answer => answer.Key, answer => answer.Value!);

    private Task<AuditRecord?> AddEntry(Entry entry, EntryKind kind)
    {
        db.Entries.Add(entry);
        return Task.FromResult<AuditRecord?>(EntryActions.BuildAudit(kind, entry, "导入"));
    }

    // A blank cell does not erase a stored value.
    private async Task<AuditRecord?> UpdateEntry(string id, EntryKind kind, EntryForm form, IReadOnlyDictionary<string, string> answers, CancellationToken ct)
    {
        var row = await db.Entries.SingleAsync(e => e.Id == id, ct);
        var mergedAnswers = row.Answers.Concat(answers).GroupBy(answer => answer.Key).ToDictionary(same => same.Key, same => same.Last().Value);
        var audit = EntryActions.BuildChangeAudit(kind, row, mergedAnswers, "按导入的清单更改");
        EntryActions.ApplyForm(
            row,
            kind,
            form with
            {
                From = form.From ?? row.From,
                Until = form.Until ?? row.Until,
                Note = string.IsNullOrEmpty(form.Note) ? row.Note : form.Note,
            },
            mergedAnswers,
            db.Caller
        );
        return audit;
    }

    private static List<CellChange> ListAnswerChanges(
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

    private static IEnumerable<CellChange> ListDateChanges(Entry registered, EntryForm form, IReadOnlyList<TemplateColumn> columns) =>
        new (string Title, DateOnly? Was, DateOnly? Now)[] { (From, registered.From, form.From), (Until, registered.Until, form.Until) }
            .Where(day => day.Now is not null && day.Now != day.Was)
            .Select(day => new CellChange(columns.Index().Last(column => column.Item.Title == day.Title).Index, $"{day.Was:O}", $"{day.Now:O}"));

    private static string? ReadAnswer(Cells cells, EntryField field, DateOnly? from) =>
        field.Code == ValidTo ? cells.LastDay(TitleOf(field), from)?.ToString("O", CultureInfo.InvariantCulture)
        : field.Type == EntryFieldType.Choice ? cells.Choice<string?>(TitleOf(field), [.. field.Choices.Select(choice => (choice, (string?)choice))], null)
        : cells.Optional(TitleOf(field));

    private static (string?, string, string) KeyOf(Entry entry) => (entry.EnterpriseId, entry.Name, entry.Origin);

    private static string TitleOf(EntryField field) => field.Unit is null ? field.Name : $"{field.Name}（{field.Unit}）";
}
