using System.Text.Json.Nodes;
using Qingjian.Cases.Discretion.Tables;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Imports a province's table or list in its printed layout, creating a draft for each sheet or item. A sheet that cannot be read does not stop the
/// others.</summary>
internal static class ImportSheets
{
    private const int MaxSheets = 1_000,
        LongestPaste = 2_000_000;

    /// <param name="Title">Name of the province's table or list, as papers cite it.</param>
    /// <param name="Issuer">Who issued it.</param>
    /// <param name="Document">Its 文号.</param>
    /// <param name="FirstDay">The first day on which it applies.</param>
    /// <param name="LastDay">The last day on which it applies; null while no end is known.</param>
    /// <param name="FileId">The workbook, as <c>POST /api/files</c> stored it.</param>
    /// <param name="Pasted">In place of a workbook: cells with tabs between them, or a table in HTML.</param>
    /// <param name="Preview">If true, nothing is stored.</param>
    /// <param name="HeavierMost">Per cent of the statutory maximum that 从重 may add without a collective discussion.</param>
    /// <param name="LighterMost">Per cent of the statutory maximum that 从轻 may take off without a collective discussion.</param>
    /// <param name="MitigatedMost">Per cent of the statutory minimum that 减轻 may take off it.</param>
    /// <param name="Rounding">How the province rounds a fine; a sheet whose remark says otherwise keeps its own rule.</param>
    /// <param name="Formula">The formula in words that turns a sheet's grades into a fine: 下限+(上限-下限)×(平均(各项)-1)÷4.</param>
    internal sealed record Request(
        [FormField("名称", MaxLength = 80)] string Title,
        [FormField("发布机关", MaxLength = 80)] string Issuer,
        [FormField("文号", MaxLength = 80)] string Document,
        DateOnly FirstDay,
        DateOnly? LastDay = null,
        string? FileId = null,
        string? Pasted = null,
        bool Preview = false,
        decimal? HeavierMost = null,
        decimal? LighterMost = null,
        decimal? MitigatedMost = null,
        FineRounding? Rounding = null,
        string? Formula = null
    );

    /// <summary>The import result of a sheet.</summary>
    internal enum SheetFate
    {
        [Label("已对应案由", Tone.Good)]
        Matched,

        [Label("没有对应案由", Tone.Near)]
        Unmatched,

        [Label("无法识别", Tone.Bad)]
        Unread,

        [Label("以前已导入", Tone.Paused)]
        Known,
    }

    /// <param name="Clause">§2.3, 第5项.</param>
    /// <param name="Name">The act.</param>
    /// <param name="Fate">The import result.</param>
    /// <param name="Cited">The articles that it cites.</param>
    /// <param name="Said">The reasons why the sheet cannot be read, each with its row, or else the points to check.</param>
    /// <param name="Id">The id of the sheet's draft; null in a preview.</param>
    /// <param name="Sheet">As it was read.</param>
    internal sealed record Line(string Clause, string Name, SheetFate Fate, string Cited, IReadOnlyList<string> Said, string? Id, ShowTables.Sheet? Sheet);

    public static async Task<Outcome<List<Line>>> Handle(
        Request request,
        MattersDb db,
        FileStore files,
        Rulebook book,
        IDivisions divisions,
        Workflow<OwnTable> workflow,
        CancellationToken ct
    )
    {
        if (AmendTable.CheckMayEdit(db.Caller) is { } refusal)
            return refusal.WithStatus(StatusCodes.Status403Forbidden);
        if (!ValidateRequest(request).Try(out var head, out var why))
            return why;
        var file = request.FileId is { Length: > 0 } fileId && await files.Find([fileId], ct) is [var found] ? found : null;
        if (file is null && request.Pasted is not { Length: > 0 and <= LongestPaste })
            return Refusal.OfField("table-file", "fileId", "请选择表格文件，或粘贴表格；如内容过多，请保存为文件再导入。");
        await using var content = file is null ? new MemoryStream(Encoding.UTF8.GetBytes(request.Pasted!)) : files.Open(file);
        var read = Read(content, head.Formula);
        if (file is null && CheckPastedCells(request.Pasted!, read) is { } pasteRefusal)
            return pasteRefusal;
        if (!read.Try(out var sheets, out why))
            return why;

        var (division, shelf, lines) = (db.Caller.DivisionCode, new ShowTables.TableLookup(db, book), new List<Line>());
        var tiers = TierChoice.All(book, db.Today, division);
        var existingTables = await db.Set<OwnTable>()
            .AsNoTracking()
            .Where(each => each.Division == division && each.Document == head.Document)
            .Where(each => each.State == OwnTableState.Drafted || each.State == OwnTableState.Confirmed)
            .ToListAsync(ct);
        foreach (var sheet in sheets)
            lines.Add(await ImportSheet(sheet));
        return lines;

        async Task<Line> ImportSheet(ReadSheet sheet)
        {
            var cited = TypedBasis.FormatCitations([.. sheet.IsItem ? sheet.Duty : sheet.Penalty]);
            var line = new Line(sheet.Clause, sheet.Name, SheetFate.Unread, cited, sheet.Faults, Id: null, Sheet: null);
            if (sheet.Body is null)
                return line;
            var id = NewId.Make();
            var ownTable = new OwnTable
            {
                Id = id,
                Division = division,
                Area = divisions.NameOf(division),
                Title = $"{sheet.Clause} {sheet.Name}".Trim() is { Length: > 0 } title ? title : head.Title,
                Issuer = head.Issuer,
                Document = head.Document,
                Causes = "",
                Cited = line.Cited,
                IsItem = sheet.IsItem,
                FirstDay = head.FirstDay,
                LastDay = head.LastDay,
                Content = ComposeLawFile(id, head, sheet),
                FileId = file?.Id ?? "",
                ImportedBy = db.Caller.PersonId,
                ImportedByName = db.Caller.Name,
                ImportedAt = db.Now,
            };
            if (ValidateTable(ownTable) is { } tableRefusal)
                return line with { Said = [tableRefusal.Message] };
            if (
                existingTables.Find(each => each.Title == ownTable.Title && each.Content == ownTable.Content.Replace(id, each.Id, StringComparison.Ordinal)) is
                { } duplicate
            )
                return line with { Fate = SheetFate.Known, Id = duplicate.Id, Sheet = shelf.ToSheet(duplicate) };
            ownTable.BindToTiers(
                sheet.IsItem ? TierChoice.MatchDuty(tiers, sheet.Duty) : TierChoice.MatchSheet(tiers, ownTable.Read(), sheet.Penalty, sheet.Duty)
            );
            var unmatchedNote = tiers.Exists(tier => tier.HasPenaltyIn(sheet.Penalty))
                ? "案由库有该条款，但各档的法定幅度都与表中的数额不符，请核对。"
                : "案由库中没有该条款。请先在案由库补充，再点该表的“更正适用范围”。";
            string[] multiTierNotes = ownTable.TierKeys().Length > 1 ? ["对应多个档次。如有不适用的档次，请在“更正适用范围”中去掉。"] : [];
            if (!head.Preview)
            {
                var work = workflow.BeginCreate(ownTable, "import", file is null ? "粘贴导入" : $"导入{file.Name}", ct);
                await workflow.Commit(ownTable, file is null ? work : work.AttachDigest(file.Sha256));
                db.ChangeTracker.Clear();
            }
            return line with
            {
                Fate = ownTable.IsUnmatched() ? SheetFate.Unmatched : SheetFate.Matched,
                Said = ownTable.IsUnmatched() ? [unmatchedNote, .. sheet.Notes] : [.. multiTierNotes, .. sheet.Notes],
                Id = head.Preview ? null : id,
                Sheet = shelf.ToSheet(ownTable),
            };
        }
    }

    /// <summary>Every sheet and item of a workbook, or of what was pasted.</summary>
    public static Outcome<List<ReadSheet>> Read(Stream content, string? formula = null)
    {
        if (!SheetReader.ReadAll(content).Try(out var worksheets, out var why))
            return why;
        var (items, others) = RegisterItem.Split(worksheets);
        var lists = others.ToLookup(ListReader.IsList);
        List<ReadSheet> sheets =
        [
            .. RegisterReader.Read(items, formula),
            .. ProvinceSheet.Split(lists[false], items.Count > 0).SelectMany(sheet => GridReader.Read(sheet, formula)),
            .. ListReader.Read(lists[true]),
        ];
        if (sheets.Count > MaxSheets)
            return Refusal.Of("table-too-many", $"一次最多导入{MaxSheets}张表，请分成几个文件。");
        if (sheets.Count > 0)
            return sheets;
        return Refusal.Of(
            "table-unreadable",
            "未找到表头带“违法行为”或“裁量因素”的裁量表或目录。直接从PDF复制的文字不含单元格，请先用WPS将PDF转成表格或文档，再从中复制。"
        );
    }

    /// <summary>Refuses unreadable pasted text that has lines but no cells, as when a table is copied from a PDF reader. Returns null for any other
    /// text.</summary>
    public static Refusal? CheckPastedCells(string pasted, Outcome<List<ReadSheet>> read) =>
        pasted.Contains('\t', StringComparison.Ordinal)
        || pasted.Contains("<td", StringComparison.OrdinalIgnoreCase)
        || (read.Try(out var sheets, out _) && sheets.Exists(sheet => sheet.Body is not null))
            ? null
            : Refusal.OfField(
                "table-unreadable",
                "pasted",
                "粘贴的内容为纯文本，不含单元格（常见于直接从PDF复制），无法确定情节与权重或金额的对应关系。"
                    + "请用WPS的“PDF转Excel”或“PDF转Word”转换，再上传转成的表格，或从中选取整张表复制。"
            );

    private static Outcome<Request> ValidateRequest(Request request)
    {
        List<Refusal> faults = [];
        var head = FormFields.ReadRequest(request, faults);
        head = head with { Title = head.Title.Trim('《', '》'), Formula = UserInput.Optional(request.Formula) };
        foreach (var (field, percent) in new[] { ("heavierMost", head.HeavierMost), ("lighterMost", head.LighterMost), ("mitigatedMost", head.MitigatedMost) })
            if (percent is < 0 or > 100)
                faults.Add(field, "应在0至100之间。");
        if (head.Rounding is { } rounding && !FineRounding.All.Contains(rounding))
            faults.Add("rounding", "只能取整到元、十元、百元、千元或万元，请重新选择。");
        if (head.Formula is { } formula && GradeFormula.CheckWording(formula) is { } formulaError)
            faults.Add("formula", formulaError);
        if (faults.Join() is { } refusal)
            return refusal;
        return AmendTable.ValidateDates(head.FirstDay, head.LastDay) is { } wrong ? wrong : head;
    }

    private static Refusal? ValidateTable(OwnTable ownTable)
    {
        if (ownTable.IsItem)
            return LeniencyList.Read(new LawFile("leniency/own.json", Encoding.UTF8.GetBytes(ownTable.Content))).Try(out _, out var fault) ? null : fault;
        if (!OwnTable.Read(ownTable.Content).Try(out var table, out var why))
            return why;
        return table.Formula is not null && TableTrial.FindFlaw(table) is { } flaw ? Refusal.Of("table-flaw", flaw) : null;
    }

    /// <summary>The law file of a sheet that was read.</summary>
    public static string ComposeLawFile(string id, Request head, ReadSheet sheet)
    {
        var law = sheet.Body!;
        (law["kind"], law["id"], law["issuer"], law["document"]) = (sheet.IsItem ? "leniency" : "discretion", id, head.Issuer, head.Document);
        (law["title"], law["clause"], law["trust"], law["origin"]) = (head.Title, $"{sheet.Clause} {sheet.Name}".Trim(), "text", "本单位导入");
        (law["in_force_from"], law["examples"]) = (head.FirstDay.ToString("O", CultureInfo.InvariantCulture), new JsonArray());
        if (sheet.IsItem)
            (law["items"]![0]!["id"], law["items"]![0]!["article"]) = (id, $"{head.Title}（{head.Document}）{sheet.Clause}");
        else
            law["adjustments"] = new JsonObject
            {
                ["heavier"] = new JsonObject { ["max_percent_of_statutory_max"] = head.HeavierMost ?? 0 },
                ["lighter"] = new JsonObject { ["max_percent_of_statutory_max"] = head.LighterMost ?? 0 },
                ["mitigated"] = new JsonObject { ["max_percent_of_statutory_min"] = head.MitigatedMost ?? 0 },
            };
        if (!sheet.IsItem && head.Rounding is { } rounding)
            law.TryAdd("rounding", TableWords.ToRoundingJson(rounding));
        return law.ToJsonString(StoredJson.Options);
    }
}
