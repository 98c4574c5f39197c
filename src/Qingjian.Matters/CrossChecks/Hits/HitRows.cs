using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Tables;

namespace Qingjian.Matters.CrossChecks.Hits;

/// <summary>The rows that a hit names, as its tables hold them now.</summary>
internal sealed class HitRows(MattersDb db, CrossParties parties)
{
    /// <param name="File">Name of the file, and the day of its export.</param>
    internal sealed record Line(string Place, string File, IReadOnlyList<string> Cells);

    /// <param name="Numeric">For each column, whether it holds numbers.</param>
    internal sealed record Sheet(string Name, IReadOnlyList<string> Headings, IReadOnlyList<bool> Numeric, IReadOnlyList<Line> Lines);

    /// <param name="Gone">Rows whose import was taken back.</param>
    /// <param name="Place">Where a hit about a place lies.</param>
    /// <param name="IsPatch">Its party is that place, and not a firm.</param>
    internal sealed record ProofRows(IReadOnlyList<Sheet> Sheets, int Gone, Coordinates? Place, string? Address, bool IsPatch);

    public static byte[] ToWorkbook(CrossHit hit, ProofRows proof)
    {
        using var content = new MemoryStream();
        using (var book = new XlsxBook(content))
        {
            string[][] about =
            [
                ["对象", hit.Party],
                ["比对项目", $"{hit.CheckCode} {hit.Title}"],
                ["结果", hit.Sentence],
                ["规则", hit.RuleText],
                ["说明", $"各行取自导入的表格，至多{FindHits.MaxProofRows}行。数据不符只是线索，定案须向出具单位调取原件。"],
            ];
            book.Add(new("比对结果", [12, 120]), about.Select(Cells));
            foreach (var sheet in proof.Sheets)
                book.Add(
                    new(sheet.Name, [.. Enumerable.Repeat(20d, sheet.Headings.Count + 2)]) { FrozenRows = 1 },
                    sheet.Lines.Select(line => Cells([line.File, line.Place, .. line.Cells])).Prepend(Cells(["原表", "原表行", .. sheet.Headings]))
                );
        }
        return content.ToArray();

        static IReadOnlyList<SheetCell> Cells(string[] texts) => [.. texts.Select(text => new SheetCell(text))];
    }

    /// <param name="max">Maximum number of rows. A longer list is cut to its first and last rows, half each; the last include the rows that were compared
    /// with.</param>
    public Task<ProofRows> Load(CrossHit hit, int max, CancellationToken ct) => Load(hit.Proof.Rows, max, ct);

    public async Task<ProofRows> Load(IReadOnlyList<long> all, int max, CancellationToken ct)
    {
        List<long> keys = all.Count <= max ? [.. all] : [.. all.Take(max / 2), .. all.TakeLast(max / 2)];
        var rows = await db.Set<CrossRow>().AsNoTracking().Where(row => keys.Contains(row.RowKey) && row.Part == 0 && !row.Outdated).ToListAsync(ct);
        if (rows.Count < keys.Count)
            rows.AddRange((await parties.LoadRegisterRows(new(null), ct)).Where(row => keys.Contains(row.RowKey)));
        var (imports, nameIds) = (
            rows.Select(row => row.ImportId).Distinct().ToList(),
            rows.SelectMany(row => new[] { row.Named, row.Other ?? 0 }).Distinct().ToList()
        );
        var files = (await db.Set<CrossBatch>().AsNoTracking().Where(batch => imports.Contains(batch.ImportId)).ToListAsync(ct)).ToLookup(batch =>
            batch.ImportId
        );
        var names = await db.Set<CrossName>()
            .Where(name => imports.Contains(name.ImportId) && nameIds.Contains(name.Id))
            .ToDictionaryAsync(name => (name.ImportId, name.Id), name => name.Name, ct);
        var order = keys.Index().ToDictionary(each => each.Item, each => each.Index);
        var known = (await CrossTables.Load(db, ct)).All;
        var tables = (from row in rows orderby order[row.RowKey] join table in known on row.TableKey equals table.Key group row by table).ToList();
        var spot =
            tables is [var places, ..] && (Value(places, "经度"), Value(places, "纬度")) is (double east, double north)
                ? new Coordinates(east, north)
                : (Coordinates?)null;
        return new(
            tables.ConvertAll(ToSheet),
            keys.Count - tables.Sum(same => same.Count()),
            spot,
            tables.Select(same => Value(same, "地址") ?? Value(same, "建设地点")).OfType<string>().FirstOrDefault(),
            tables is [{ Key.OfPlaces: true }, ..]
        );

        static object? Value(IGrouping<CrossTable, CrossRow> same, string name) =>
            same.Key.Fields.FirstOrDefault(field => field.Name == name) is { } field ? same.First().Value(field) : null;

        Sheet ToSheet(IGrouping<CrossTable, CrossRow> same)
        {
            var table = same.Key;
            List<(string Title, bool Numeric, Func<CrossRow, string> Text)> columns =
            [
                (table.PartyTitle, false, row => names.GetValueOrDefault((row.ImportId, row.Named), "")),
                (table.OtherTitle, false, row => names.GetValueOrDefault((row.ImportId, row.Other ?? 0), "")),
                .. from field in table.Fields
                where !field.Derived || table.Party.Length == 0
                select (field.Title, field.Kind == CrossKind.Number, (Func<CrossRow, string>)field.FormatCell),
            ];
            columns.RemoveAll(column => same.All(row => column.Text(row).Length == 0));
            return new(
                table.Name,
                columns.ConvertAll(column => column.Title),
                columns.ConvertAll(column => column.Numeric),
                [
                    .. same.Select(row => new Line(
                        row.Place,
                        files[row.ImportId].FirstOrDefault() is { } batch ? $"{batch.FileName}（{batch.ExportedOn:O}导出）" : "本系统",
                        columns.ConvertAll(column => column.Text(row))
                    )),
                ]
            );
        }
    }
}
