using Qingjian.Matters.CrossChecks.Tables;

namespace Qingjian.Matters.CrossChecks.Settings;

/// <summary>Lists, defines, renames, extends and removes the tables of a bureau.</summary>
internal static partial class ChangeOwnTables
{
    private const int MaxTables = 50;

    /// <param name="Columns">For a table with rows: its columns as they are, and then the further ones.</param>
    /// <param name="Version">Of the table that is changed.</param>
    internal sealed record Request(
        [FormField("表的名称", MaxLength = 20)] string Name,
        IReadOnlyList<CrossOwnColumn> Columns,
        [FormField("数据有效天数", Min = 1, Max = 3650)] int FreshDays = 450,
        long Version = 0
    ) : IRequest;

    internal sealed record Removal(long Version) : IRequest;

    /// <param name="Kind">Key of its import.</param>
    internal sealed record Saved(string Id, string Kind);

    /// <param name="Checks">Titles of the checks that read it.</param>
    /// <param name="MayChange">It is not the table of a higher bureau.</param>
    internal sealed record Row(
        string Id,
        string Kind,
        string Name,
        IReadOnlyList<CrossOwnColumn> Columns,
        int FreshDays,
        DateOnly? ExportedOn,
        IReadOnlyList<string> Checks,
        bool MayChange,
        long Version
    );

    public static void Map(RouteGroupBuilder tables)
    {
        tables.MapGet("/", List).Requires(Permission.CheckOrders).WithSummary("本局自建的表");
        tables.MapPost("/propose", ProposeTable.Handle).Requires(Permission.CheckOrders).DisableAntiforgery().WithSummary("读一张表，建议各列的用途");
        tables.MapPost("/", Add).Requires(Permission.CheckOrders).WithSummary("自建一张用于比对的表");
        tables.MapPost("/{id}/change", Change).Requires(Permission.CheckOrders).WithSummary("给自建的表改名或者加列");
        tables.MapPost("/{id}/remove", Remove).Requires(Permission.CheckOrders).WithSummary("删除自建的表和导入的各行");
    }

    private static async Task<Ok<List<Row>>> List(MattersDb db, CrossLaw law, CancellationToken ct)
    {
        var (coverage, checks) = ((await Comparing.Coverage.Read(db, ct)).ForArea(db.Caller.Division), await law.LoadInForce(db, ct));
        return TypedResults.Ok<List<Row>>([
            .. from own in await CrossOwnTable.Query(db).ToListAsync(ct)
            let table = own.ToTable()
            where table.IsSeenIn(db.Caller.Division)
            select new Row(
                own.Id,
                table.ImportKey,
                own.Name,
                own.Columns,
                own.FreshDays,
                coverage.ExportedOn(table),
                ListReaders(own, checks),
                own.Area.StartsWith(db.Caller.Division, StringComparison.Ordinal),
                own.Version
            ),
        ]);
    }

    [Signals("cross-hits")]
    private static async Task<Outcome<Saved>> Add([Validated] Request request, MattersDb db, CancellationToken ct)
    {
        if (await CrossOwnTable.Query(db).CountAsync(each => each.Area == db.Caller.Division, ct) >= MaxTables)
            return Refusal.Of("cross-too-many", $"本局自建的表最多{MaxTables}张，请先删除不再使用的。");
        var own = new CrossOwnTable { Id = NewId.Make(), Area = db.Caller.Division };
        if (await Apply(request, own, keptColumns: 0, db, ct) is { } why)
            return why;
        db.Add(own);
        await db.Commit(new AuditRecord("cross-table.add", "cross-table", own.Id, $"自建表“{own.Name}”"), ct);
        return new Saved(own.Id, own.ToTable().ImportKey);
    }

    [Signals("cross-hits")]
    private static async Task<Outcome<Saved>> Change(string id, [Validated] Request request, MattersDb db, CrossLaw law, CancellationToken ct)
    {
        if (!(await FindChangeable(id, request.Version, db, ct)).Try(out var own, out var why))
            return why;
        var (key, formerName) = (own.ToTable().Key, own.Name);
        var isUsed = await db.Set<CrossBatch>().AnyAsync(batch => batch.TableKey == key, ct) || ListReaders(own, await law.LoadInForce(db, ct)).Count > 0;
        if (await Apply(request, own, isUsed ? own.Columns.Count : 0, db, ct) is { } fault)
            return fault;
        foreach (var setting in await db.Set<CrossSetting>().ToListAsync(ct))
            if (setting.Own is { } plan && own.Name != formerName && (plan.Table == formerName || plan.Steps.Any(step => step.With == formerName)))
                setting.Own = plan with { Table = Rename(plan.Table)!, Steps = [.. plan.Steps.Select(step => step with { With = Rename(step.With) })] };
        await db.Commit(new AuditRecord("cross-table.change", "cross-table", own.Id, $"修改自建表“{own.Name}”"), ct);
        return new Saved(own.Id, own.ToTable().ImportKey);

        string? Rename(string? table) => table == formerName ? own.Name : table;
    }

    [Signals("cross-hits")]
    private static async Task<Refusal?> Remove(string id, Removal request, MattersDb db, CrossLaw law, CancellationToken ct)
    {
        if (!(await FindChangeable(id, request.Version, db, ct)).Try(out var own, out var why))
            return why;
        if (ListReaders(own, await law.LoadInForce(db, ct)) is [var title, ..])
            return Refusal.Of("cross-table-used", $"比对“{title}”正在使用该表，请先修改该项比对。");
        var key = own.ToTable().Key;
        await db.BeginTransaction(ct);
        var batches = db.Set<CrossBatch>().Where(batch => batch.TableKey == key);
        var imports = batches.Select(batch => batch.ImportId);
        var rows = await db.Set<CrossRow>().Where(row => imports.Contains(row.ImportId)).ExecuteDeleteAsync(ct);
        await db.Set<CrossName>().Where(name => imports.Contains(name.ImportId)).ExecuteDeleteAsync(ct);
        await batches.ExecuteDeleteAsync(ct);
        db.Remove(own);
        await db.Commit(new AuditRecord("cross-table.remove", "cross-table", own.Id, $"删除自建表“{own.Name}”和导入的{rows}行"), ct);
        return null;
    }

    private static List<string> ListReaders(CrossOwnTable own, List<CheckInForce> checks) =>
        [.. checks.Where(one => one.Check.ListTableNames().Contains(own.Name)).Select(one => one.Check.Title)];

    private static async Task<Outcome<CrossOwnTable>> FindChangeable(string id, long version, MattersDb db, CancellationToken ct) =>
        await db.FindAsync<CrossOwnTable>([id], ct) is not { } own || !own.ToTable().IsSeenIn(db.Caller.Division) ? Refusal.NotFound
        : !own.Area.StartsWith(db.Caller.Division, StringComparison.Ordinal) ? Refusal.OfCaller("cross-shared", "这是上级自建的表，请上级修改。")
        : own.Version != version ? Refusal.Of("cross-table-changed", "该表刚被他人修改，请刷新后重试。").WithStatus(409)
        : own;

    private static async Task<Refusal?> Apply(Request request, CrossOwnTable own, int keptColumns, MattersDb db, CancellationToken ct)
    {
        var name = UserInput.Line(request.Name);
        if (!PlainName().IsMatch(name))
            return Refusal.OfField("cross-table-name", "name", "名称请用汉字或字母开头，只含汉字、字母和数字。");
        if ((await CrossTables.Load(db, ct)).FindByName(name) is { } namesake && namesake.Key != own.ToTable().Key)
            return Refusal.OfField("cross-table-name", "name", "系统中已经有该名称的表，请更换名称，例如在前面加上地名。");
        if (request.Columns is null || request.Columns.Any(column => column?.Heading is null || !Enum.IsDefined(column.Role)))
            return Refusal.OfField("cross-table-columns", "columns", "请为每一列选择用途。");
        List<CrossOwnColumn> columns =
        [
            .. request.Columns.Where(column => column.Role != CrossRole.Unread).Select(column => column with { Heading = UserInput.Line(column.Heading) }),
        ];
        if (DescribeFault(columns, [.. own.Columns.Take(keptColumns)]) is { } fault)
            return Refusal.OfField("cross-table-columns", "columns", fault);
        own.FirstColumns = keptColumns == 0 ? columns.Count : own.FirstColumns;
        (own.Name, own.Columns, own.FreshDays, own.Version) = (name, columns, request.FreshDays, own.Version + 1);
        return own.ToTable().Fields.Any(field => field.Slot >= (field.Kind == CrossKind.Text ? CrossRow.MaxTexts : CrossRow.MaxNumbers))
            ? Refusal.OfField(
                "cross-table-columns",
                "columns",
                $"一张表最多读{CrossRow.MaxTexts}列文字和编号、{CrossRow.MaxNumbers}列数值和时间。请将比对不需要的列改为“不读取”。"
            )
            : null;
    }

    private static string? DescribeFault(List<CrossOwnColumn> columns, List<CrossOwnColumn> kept)
    {
        if (columns.Count > SheetReader.MaxColumns || columns.Exists(column => column.Heading.Length is 0 or > CrossOwnTable.MaxHeadingLength))
            return $"每一列均须有列名，不超过{CrossOwnTable.MaxHeadingLength}个字。";
        if (columns.DistinctBy(column => UserInput.NameKey(column.Heading)).Count() < columns.Count)
            return "有两列的列名相同，请只读取其中一列。";
        if (Count(CrossRole.Party) == 0)
            return "请选择一列作为当事人，即每行数据所属的单位。";
        if (ProposeTable.SingleRoles.Where(role => Count(role) > 1).Select(role => role.InChinese()).FirstOrDefault() is { } repeated)
            return $"只能有一列用作“{repeated}”。";
        if (Count(CrossRole.Longitude) != Count(CrossRole.Latitude))
            return "经度和纬度须各选一列。";
        if (!columns.Take(kept.Count).SequenceEqual(kept))
            return "该表已经有导入的行或已被比对使用，原有的列不能再改。请先撤销导入，或另建一张表。";
        return kept.Count > 0 && columns.Skip(kept.Count).Any(column => column.Identifies || column.Role == CrossRole.OtherParty)
            ? "后加的列不能用来区分记录，也不能是对方单位。请先撤销导入，或另建一张表。"
            : null;

        int Count(CrossRole role) => columns.Count(column => column.Role == role);
    }

    [GeneratedRegex(@"^\p{L}[\p{L}0-9]*$")]
    private static partial Regex PlainName();
}
