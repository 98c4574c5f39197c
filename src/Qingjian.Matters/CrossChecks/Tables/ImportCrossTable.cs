using Qingjian.Platform.Core.Undo;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.CrossChecks.Tables;

/// <summary>Imports one of the tables. A row that matches no source is stored too. A row of a later export supersedes the earlier row with its key, which
/// counts again when that import is taken back.</summary>
internal sealed partial class ImportCrossTable(CrossTable table, MattersDb db, ISources sources, IDivisions divisions) : IUndoingKind
{
    public const string Heading = "数据碰撞",
        Area = "覆盖地区",
        From = "数据起日",
        Until = "数据止日",
        Exported = "导出日期";
    private const string CreditCode = "统一社会信用代码",
        County = "区县",
        Industry = "行业代码";

    private static readonly Dictionary<string, string> Titles = [];
    private string fileName = "";
    private int leftOut;

    public string Key => table.ImportKey;
    public string Name => table.Name;
    public string Group => Heading;
    public Permission Duty => Permission.CheckOrders;
    public int Order => 900;
    public ModuleDb Db => db;
    public string ImportId { get; set; } = "";

    public void SetFileName(string fileName) => this.fileName = fileName;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        List<TemplateColumn> all = [Column(table.Party, "未登记的单位也会导入。", required: true)];
        if (table.OtherParty.Length > 0)
            all.Add(Column(table.OtherParty, "", required: true));
        all.AddRange(ListFields(added: false));
        if (!table.OfPlaces)
            all.AddRange([
                Column(
                    $"{CreditCode} 信用代码 社会信用代码 纳税人识别号 建设单位代码 建设单位统一社会信用代码 移出人统一社会信用代码 移出单位统一社会信用代码 购方纳税人识别号{OwnHeading(CrossRole.CreditCode)}",
                    $"{table.PartyTitle}的；没有的按名称对应。"
                ),
                Column($"{Industry} 行业 行业类别{OwnHeading(CrossRole.Industry)}", "未登记的单位按该列确定行业，如3031。"),
            ]);
        return Task.FromResult<IReadOnlyList<TemplateColumn>>([
            .. all,
            Column($"{County} 所在区县 所属区县 行政区划 移出区县 供电区县{OwnHeading(CrossRole.County)}", "未登记的单位按该列分给区县。"),
            Column(Area, "该表完整覆盖的地区", required: true) with
            {
                Offers = [divisions.NameOf(db.Caller.DivisionCode)],
            },
            Column(From, "完整数据的起始日期，如2025-01-01", required: true),
            Column(Until, "完整数据的截止日期，如2026-12-31", required: true),
            Column(Exported, "从对方系统导出的日期，如2027-01-04", required: true),
            .. ListFields(added: true),
        ]);

        IEnumerable<TemplateColumn> ListFields(bool added) =>
            table
                .Columns.Where(field => !field.Derived && field.Added == added)
                .Select(field => Column($"{field.Title} {field.Also}", field.Hint, field.Required));

        string OwnHeading(CrossRole role) => string.Concat(table.CommonHeadings?[role].Select(heading => $" {UserInput.NameKey(heading)}") ?? []);

        static TemplateColumn Column(string names, string hint, bool required = false) =>
            new(names.Split(' ')[0], hint, required) { Also = names.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..] };
    }

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (owners, provinces, importedAt) = (await sources.LoadOwners(ct), divisions.ListChildren(null), db.Now.ToUnixTimeMilliseconds());
        var (seen, batchesByKey) = (new Dictionary<long, (long Content, string Place)>(), new Dictionary<string, CrossBatch>());
        var storedNameIds = new HashSet<long>();
        spellings = await PartySpellings.Load(db, owners, ImportId, ct);
        var earlierAreas = (
            await db.Set<CrossBatch>().AsNoTracking().Where(batch => batch.TableKey == table.Key && batch.ImportId != ImportId).ToListAsync(ct)
        ).ToLookup(batch => batch.ImportId, batch => batch.Area);
        leftOut = 0;
        return async row =>
        {
            var cells = new Cells(columns, row);
            var batchKey = string.Join('\n', new[] { Area, From, Until, Exported }.Select(cells.Text));
            if (!batchesByKey.TryGetValue(batchKey, out var batch) && (batch = ReadBatch(cells)) is not null)
                batchesByKey[batchKey] = batch;
            var read = new CrossCells(cells, provinces) { Area = batch?.Area ?? "" };
            foreach (var field in table.Fields)
                read.Values[field.Name] = read.Read(field);
            var voidReason = read.FindVoidReason(table);
            if (table.NeedsOneOf.Count > 0 && table.NeedsOneOf.All(title => cells.Text(title).Length == 0))
                cells.AddFault(table.NeedsOneOf[0], $"{string.Join('和', table.NeedsOneOf)}至少须有一项。如表中有该列，请点击“看原表，改读法”选择该列。");
            foreach (var column in columns.Where(column => column.Required && cells.Text(column.Title).Length == 0))
                if (voidReason is null || !table.Fields.Any(field => field.Title == column.Title && !field.Identifies))
                    cells.AddFault(column.Title, $"请填写{column.Title}。");
            if (read.Values.ContainsKey("经度"))
                ConvertCoordinates(cells, read);
            var (party, other) = (
                ReadParty(cells, read, owners),
                table.OtherParty.Length > 0 ? ReadName(cells, table.OtherTitle, "", "", read.Area, owners) : null
            );
            var parts = CrossParts.Split(table, read);
            if (voidReason is not null)
                cells.Note(table.PartyTitle, voidReason);

            var partyKey = table.Account is not null && !table.OfPlaces ? "" : Owners.Stem(party.Name);
            if (table.IsOwn && other is not null)
                partyKey += $" {Owners.Stem(other.Name)}";
            var key = CrossRow.Digest([table.Key, partyKey, .. table.Fields.Where(field => field.Identifies).Select(FormatField)]);
            var content = CrossRow.Digest(table.Fields.Select(FormatField).Append(voidReason));
            if (cells.IsGood && !seen.TryAdd(key, (content, row.DescribePlace())))
                if (seen[key].Content == content)
                    cells.MarkKnown(table.PartyTitle, $"与{seen[key].Place}相同，仅计一次。");
                else
                    cells.AddFault(table.PartyTitle, $"{seen[key].Place}是同一条记录，但内容不同。请仅保留正确的一行。");
            if (cells.IsGood && earlierAreas.Count > 0 && await FindCurrentRow(key, ct) is { } old)
            {
                var same = (voidReason is null) == (old.TableKey.Length > 0) && table.Fields.All(field => Equals(old.Value(field), read.Values[field.Name]));
                if (same || earlierAreas[old.ImportId].Any(area => area.StartsWith(db.Caller.Division, StringComparison.Ordinal)))
                    cells.Effect = same ? "与以前导入的相同，仅计一次" : "与以前导入的同一条记录不同，以导出较晚的为准";
                else
                    cells.AddFault(table.PartyTitle, "上级或其他区县导入过该条记录，内容不同。本局无权修改，请联系导入单位核对。");
            }
            var closed = cells.ToCheckedRow(Titles, Take);
            leftOut += closed.IsGood || closed.IsKnown ? 0 : 1;
            return closed;

            string FormatField(CrossField field) => CrossField.FormatValue(read.Values[field.Name], field.Kind);

            async Task<AuditRecord?> Take()
            {
                if (await db.FindAsync<CrossBatch>([batch!.Id], ct) is null)
                    db.Add(batch);
                foreach (var name in new[] { party, other }.OfType<CrossName>())
                    if (storedNameIds.Contains(name.Id))
                        continue;
                    else if (await db.FindAsync<CrossName>([ImportId, name.Id], ct) is not { } known)
                        db.Add(name);
                    else if (db.Entry(known).State == EntityState.Unchanged)
                        storedNameIds.Add(name.Id);
                db.Add(Row(0, table, read.Values));
                db.AddRange(parts.Select((values, at) => Row(at + 1, CrossTables.Shipped.GetByKey(table.Parts!), values)));
                return null;
            }

            // A new row is stored as outdated, and counts only once the whole file is imported.
            CrossRow Row(int part, CrossTable of, Dictionary<string, object?> values) =>
                new CrossRow
                {
                    RowKey = key,
                    ImportId = ImportId,
                    Part = part,
                    TableKey = voidReason is null ? of.Key : "",
                    Place = row.DescribePlace(),
                    Recency = (batch!.ExportedOn.DayNumber * 10_000_000_000_000) + importedAt,
                    Outdated = true,
                    Named = party.Id,
                    Other = other?.Id,
                }.FillFrom(of, values);
        };
    }

    public async Task OnCompleted(CancellationToken ct)
    {
        var (id, now, left) = (ImportId, db.Now, leftOut);
        await ChooseNewest(id, "", ct);
        await Batches(id).ExecuteUpdateAsync(set => set.SetProperty(batch => batch.TakenAt, now).SetProperty(batch => batch.LeftOut, left), ct);
    }

    public Task<bool> HasRowsToUndo(string importId, CancellationToken ct) => Batches(importId).AnyAsync(ct);

    public async Task Undo(string importId, Func<AuditRecord>? record, UndoReport report, CancellationToken ct)
    {
        var rows = db.Set<CrossRow>().Where(row => row.ImportId == importId);
        var places = await rows.Where(row => row.Part == 0).Select(row => row.Place).ToListAsync(ct);
        foreach (var place in places.OrderByDescending(place => place.Length).ThenByDescending(place => place, StringComparer.Ordinal))
            report.AddUndone(new(place, table.Name), 1, 0);
        if (record is null)
            return;
        await db.BeginTransaction(ct);
        await ChooseNewest(importId, importId, ct);
        await rows.ExecuteDeleteAsync(ct);
        await db.Set<CrossName>().Where(name => name.ImportId == importId).ExecuteDeleteAsync(ct);
        await Batches(importId).ExecuteDeleteAsync(ct);
        await db.Commit(record(), ct);
    }

    private Task<CrossRow?> FindCurrentRow(long key, CancellationToken ct) =>
        db.Set<CrossRow>().AsNoTracking().FirstOrDefaultAsync(row => row.RowKey == key && row.Part == 0 && !row.Outdated, ct);

    private IQueryable<CrossBatch> Batches(string importId) => db.Set<CrossBatch>().Where(batch => batch.ImportId == importId);

    // Marks the newest row of each key of an import as current, ignoring the rows of an import that is being removed.
    private Task<int> ChooseNewest(string importId, string removedImportId, CancellationToken ct)
    {
        var rows = db.Set<CrossRow>();
        var keys = rows.Where(row => row.ImportId == importId).Select(row => row.RowKey);
        return rows.Where(row => keys.Contains(row.RowKey) && row.ImportId != removedImportId)
            .Where(row =>
                row.Outdated
                != rows.Any(other =>
                    other.RowKey == row.RowKey
                    && other.ImportId != removedImportId
                    && (other.Recency > row.Recency || (other.Recency == row.Recency && other.ImportId.CompareTo(row.ImportId) > 0))
                )
            )
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Outdated, row => !row.Outdated), ct);
    }

    private CrossBatch? ReadBatch(Cells cells)
    {
        var (area, from, exported) = (cells.ReadDivision(Area, divisions, db.Caller.Division), cells.Day(From), cells.Day(Exported));
        var until = cells.Day(Until);
        if (area.Length > 0 && cells.IsGood && !area.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            cells.AddFault(Area, "请填写本局管辖的地区。表中可包含外地数据。");
        if (exported > db.Today)
            cells.AddFault(Exported, "导出日期不能晚于今天。");
        if (until > exported || from > until)
            cells.AddFault(From, "请核对：数据起日不晚于数据止日，数据止日不晚于导出日期。");
        return cells.IsGood && (area, from, until, exported) is ({ Length: > 0 }, { } first, { } last, { } day)
            ? new()
            {
                Id = $"{CrossRow.Digest(ImportId, $"{area} {first:O} {last:O} {day:O}"):x}",
                ImportId = ImportId,
                TableKey = table.Key,
                Area = area,
                From = first,
                Until = last,
                ExportedOn = day,
                FileName = fileName,
            }
            : null;
    }

    private void ConvertCoordinates(Cells cells, CrossCells read)
    {
        if ((read.Values["经度"], read.Values["纬度"]) is not (double east, double north))
            return;
        var system = read.RawText(CrossCells.CoordinateSystem).ToUpperInvariant();
        var place =
            system.StartsWith("GCJ", StringComparison.Ordinal) || system.Contains("高德", StringComparison.Ordinal) ? Coordinates.FromGcj02(east, north)
            : system.StartsWith("BD", StringComparison.Ordinal) || system.Contains("百度", StringComparison.Ordinal) ? Coordinates.FromBd09(east, north)
            : new(east, north);
        if (!place.AreInChina)
            cells.AddFault("经度", "坐标不在境内，请核对经度和纬度是否写反。");
        (read.Values["经度"], read.Values["纬度"]) = (place.Longitude.RoundTo(6), place.Latitude.RoundTo(6));
        cells.PlaceOnMap(cells.Text(table.PartyTitle), place.Longitude, place.Latitude);
    }

    private CrossName ReadParty(Cells cells, CrossCells read, Owners owners)
    {
        var county = read.Values.GetValueOrDefault("经度") is double east && read.Values["纬度"] is double north ? divisions.Locate(east, north) : null;
        county ??= cells.Optional(County) is { } typed && read.Area.Length > 0 ? divisions.CodeOf(typed, DivisionScope.Prefix(read.Area)) : "";
        var area =
            county.Length > 0 && divisions.Find(county) is not null && county.StartsWith(DivisionScope.Prefix(read.Area), StringComparison.Ordinal)
                ? county
                : read.Area;
        var account = table.Account is null ? "" : read.Values[table.Account] as string ?? "-";
        if (table.OfPlaces)
            return ReadName(cells, table.PartyTitle, "", account, area, owners: null);
        // The number of a permit begins with the code of its holder. A self-employed person's code is his identity number, and is not stored.
        var code = Plants.NormaliseCode(cells.Optional(CreditCode) ?? (table.CodeFrom is null ? "" : cells.Text(table.CodeFrom)));
        code = CompanyCode().Match(code) is { Success: true } company && !IdentityNumber().IsMatch(code) ? company.Value : "";
        return ReadName(
            cells,
            table.PartyTitle,
            code,
            account,
            area,
            owners,
            IndustryCode().Match(read.RawText(Industry)) is { Success: true } trade ? trade.Groups[1].Value : null
        );
    }

    private PartySpellings? spellings;

    private CrossName ReadName(Cells cells, string title, string code, string account, string area, Owners? owners, string? industry = null)
    {
        var name = string.Concat(UserInput.Line(cells.Text(title)).EnumerateRunes().Take(100));
        var household = owners is not null && account.Length > 0 && IsPerson(name, cells.Text("用电类别")) && owners.FindByText(name).Count == 0;
        if (household)
            cells.ReportStored(title, name = CrossCells.MaskName(name), "个人的姓名不保存。");
        // A code from an earlier table tells this firm apart from those with similar names, so the question is not repeated.
        var source = household ? null : owners?.AskAboutSimilar(cells, title, code.Length > 0 ? code : spellings!.FindCode(name));
        if (
            owners is not null
            && !household
            && source is null
            && !cells.Faults.HasField(title)
            && new[] { name, code }.All(text => owners.FindByText(text).Count == 0)
        )
            name = spellings!.AskForSpelling(cells, title, name, code);
        return new()
        {
            ImportId = ImportId,
            Id = CrossRow.Digest(UserInput.NameKey(name), code, account),
            Name = table.OfPlaces ? $"图斑{name}" : name,
            Code = code,
            Account = household || table.OfPlaces ? account : "",
            Area = area,
            Industry = industry,
            SourceId = source?.Id,
        };
    }

    // A remark or a second name may follow. Four characters are more often a shop than a person, unless the tariff is that of a household.
    private static bool IsPerson(string name, string tariff) =>
        PersonName().Match(UserInput.ToHalfWidth(name)).Groups["name"].Value is { Length: > 0 } first
        && (first.Length < 4 || LongName().IsMatch(first) || tariff.Contains("居民", StringComparison.Ordinal));

    [GeneratedRegex("^(欧阳|司马|诸葛|上官|司徒|皇甫|令狐|慕容|公孙|夏侯|尉迟|长孙|宇文|端木|南宫|申屠|闻人)|·")]
    private static partial Regex LongName();

    [GeneratedRegex("^[0-9A-Z]{18}")]
    private static partial Regex CompanyCode();

    [GeneratedRegex("^[1-8][0-9]{5}(19|20)[0-9]{2}(0[1-9]|1[0-2])[0-3][0-9]{4}[0-9X]")]
    private static partial Regex IdentityNumber();

    [GeneratedRegex("(?<![0-9])([0-9]{2,4})(?![0-9])")]
    private static partial Regex IndustryCode();

    [GeneratedRegex(@"^(?!.*[厂场店站院校社部司所库园馆局矿业]$)(?<name>\p{L}{2,4}|\p{L}+·[\p{L}·]+)(?![\p{L}·])")]
    private static partial Regex PersonName();
}
