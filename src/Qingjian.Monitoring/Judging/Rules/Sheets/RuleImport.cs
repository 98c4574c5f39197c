using System.Text.Json.Nodes;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Judging.Rules.Sheets;

/// <summary>Turns an uploaded sheet into drafts of law files, one for each rule in it. Nothing holds before a second person has put it in force.</summary>
internal sealed class RuleImport(IRuleSheet sheet, MonitoringDb db, ILawInForce law, RuleArea area, Workflow<RuleDraft> workflow, LiveSignals live)
    : IWholeImport
{
    private const int MaxRows = 2_000;
    private const string Issuer = "发布机关",
        From = "施行日期";

    /// <summary>Heading of the column that names the version which is corrected, where its first day was wrong.</summary>
    internal const string CorrectedColumn = "被更正版本的施行日期";

    private static readonly Dictionary<string, string> NoTitles = [];
    private readonly List<ParsedRule> rules = [];

    /// <param name="Place">Its first row.</param>
    /// <param name="Corrects">Path of the version whose place it takes.</param>
    private sealed record ParsedRule(string Id, string Title, string Document, string Issuer, DateOnly From, string? Corrects, string Place, IRuleRows Rows);

    public string Key => sheet.Kind.Key;
    public string Name => sheet.Kind.Name;
    public string Group => "本地法规和标准";
    public Permission Duty => Permission.ConfirmRules;
    public int Order => 900;
    public ModuleDb Db => db;

    // A small bureau has one legal reviewer, who cannot be both the first and the second person.
    public bool IsFor(Caller caller) => caller.May(Permission.ConfirmRules) || caller.May(Permission.EditSources) || caller.May(Permission.DispatchTasks);

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(sheet.Kind.DocumentColumn, "照原文填写。这一列到施行日期只须在第一行填写，以下各行留空就是同上。", Required: true, Width: 22),
            new(sheet.Kind.TitleColumn, "照原文填写。", Required: true, Width: 28),
            new(Issuer, "照原文填写。", Required: true, Width: 20) { Also = ["发文机关", "发布单位", "发布部门"] },
            new(From, "原文规定的日期，可以早于今天。与已有版本同一天的，就是更正那一版。", Required: true, Example: "2026-01-01", Width: 12)
            {
                Also = ["实施日期", "生效日期"],
            },
            .. sheet.Columns,
            new(CorrectedColumn, "一般不填。以前导入的版本填错了施行日期时，在这里写那个错的日期。", Width: 20),
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        rules.Clear();
        var kind = sheet.Kind.Law;
        var pendingPaths = await db.Set<RuleDraft>()
            .Where(each => each.Kind == kind && each.State == DraftState.Draft)
            .Select(each => each.Path)
            .ToListAsync(ct);
        var areaRefusal = await area.CheckCovered(ct);
        ParsedRule? ruleAbove = null;
        var count = 0;
        return row =>
        {
            var cells = new Cells(columns, row);
            if (areaRefusal is not null)
                cells.AddFault("", areaRefusal.Message);
            else if (++count > MaxRows)
                cells.AddFault("", $"一份{Name}最多{MaxRows}行，请核对是否选错表格。");
            else
                (ruleAbove = FindOrAddRule(cells, row, ruleAbove, pendingPaths))?.Rows.Add(cells, row);
            return ValueTask.FromResult(cells.ToCheckedRow(NoTitles, () => Task.FromResult<AuditRecord?>(null)));
        };
    }

    public async Task<Outcome<string>> StoreAll(string fileName, CancellationToken ct)
    {
        var homeDivision = await area.Division(ct);
        var files = rules.ConvertAll(rule => BuildLawFile(rule, fileName, homeDivision));
        if (!law.TryWithFiles(files).Try(out var book, out var why))
            return why;
        var drafts = files.ConvertAll(file =>
            RuleDraft.Of(book.Rules.Single(rule => rule.Path == file.Path), Encoding.UTF8.GetString(file.Bytes.Span), $"由表格“{fileName}”导入", db)
        );
        foreach (var draft in drafts)
            workflow.AddNew(
                draft,
                "propose",
                "导入",
                new
                {
                    draft.Path,
                    draft.Sha256,
                    draft.Text,
                },
                draft.Reason
            );
        await db.Commit(new AuditRecord("draft.import", "rule-draft", drafts[0].Id, $"导入{Name}{drafts.Count}项，待另一人核对"), ct);
        live.Raise("rules");
        return drafts.Count == 1 ? $"/rule-drafts/{drafts[0].Id}" : "/rule-drafts?state=draft";
    }

    // A row that names no document belongs to the rule above it.
    private ParsedRule? FindOrAddRule(Cells cells, ImportRow row, ParsedRule? ruleAbove, List<string> pendingPaths)
    {
        var (documentColumn, titleColumn) = (sheet.Kind.DocumentColumn, sheet.Kind.TitleColumn);
        var (document, title, issuer, from) = (ReadText(documentColumn), ReadText(titleColumn), ReadText(Issuer), cells.Day(From));
        var id = document.Length > 0 ? sheet.IdOf(document) : ruleAbove?.Id;
        if (rules.Find(rule => rule.Id == id) is { } known)
        {
            (string Column, bool Differs)[] head =
            [
                (documentColumn, id == IRuleSheet.OnlyId && Differs(document, known.Document)),
                (titleColumn, Differs(title, known.Title)),
                (Issuer, Differs(issuer, known.Issuer)),
                (From, from is { } day && day != known.From),
            ];
            foreach (var (column, _) in head.Where(each => each.Differs))
                cells.AddFault(column, $"与{known.Place}的{column}不同。同一份文件的各行应当一致，或留空。");
            return known;
        }
        foreach (var column in new[] { documentColumn, titleColumn, Issuer, From }.Where(column => cells.Text(column).Length == 0))
            cells.AddFault(column, $"请填写{column}。");
        if (id is null || from is not { } first || title.Length == 0 || issuer.Length == 0)
            return null;
        if (first.Year < 1970 || first.Year > db.Today.Year + 10)
            cells.AddFault(From, $"{first:yyyy-MM-dd}可能不是施行日期，请核对年份。");
        // Dragging a cell down in an office program counts its number up.
        if (rules.Find(rule => rule.Title == title) is { } sameTitleRule)
            cells.AddFault(documentColumn, $"{titleColumn}与{sameTitleRule.Place}相同，但{documentColumn}不同，请核对。");
        if (pendingPaths.Exists(path => path.StartsWith(FolderOf(id), StringComparison.Ordinal)))
            cells.AddFault(documentColumn, "已有一份草案待核对。请先到“规则草案”中施行或撤回该草案。");
        // A standard is cited by its number, in one spelling.
        var cited = id == IRuleSheet.OnlyId ? document : id;
        rules.Add(new(id, title, cited, issuer, first, Corrects(cells, id, first), row.DescribePlace(), sheet.Begin(id, first, cells)));
        return rules[^1];

        string ReadText(string column) => cells.ReadLine(column, 100);
        static bool Differs(string typed, string first) => typed.Length > 0 && UserInput.NameKey(typed) != UserInput.NameKey(first);
    }

    private string? Corrects(Cells cells, string id, DateOnly from)
    {
        var corrected = law.Book.Rules.Select(rule => rule.Corrects).ToHashSet();
        var versions = law.Book.Rules.Where(rule => rule.Kind == sheet.Kind.Law && rule.Id == id && !corrected.Contains(rule.Path)).ToList();
        var replacedVersion = versions.Find(rule => rule.InForceFrom == from);
        if (cells.Day(CorrectedColumn) is { } wrongDate && wrongDate != from)
        {
            if (replacedVersion is not null)
                cells.AddFault(From, $"{from:yyyy-MM-dd}起已经有另一个版本，请核对。");
            replacedVersion = versions.Find(rule => rule.InForceFrom == wrongDate && OwnLaw.IsUploaded(rule.Path));
            if (replacedVersion is null)
                cells.AddFault(CorrectedColumn, $"本单位未导入过自{wrongDate:yyyy-MM-dd}起施行的版本，请核对。");
        }
        if (replacedVersion is not null)
            cells.Note(From, $"将更正自{replacedVersion.InForceFrom:yyyy-MM-dd}起施行的版本。");
        else if (versions.Count > 0)
            cells.Note(From, "将作为新的版本，此前的日子仍按原来的版本。");
        return replacedVersion?.Path;
    }

    private string FolderOf(string id) => $"{OwnLaw.Folder}{sheet.Kind.Law}/{id.Replace('/', '-').Replace(" ", "", StringComparison.Ordinal)}/";

    private LawFile BuildLawFile(ParsedRule rule, string fileName, string? division)
    {
        var file = new JsonObject
        {
            ["kind"] = sheet.Kind.Law,
            ["id"] = rule.Id,
            ["title"] = rule.Title,
            ["issuer"] = rule.Issuer,
            ["document"] = rule.Document,
            ["clause"] = Name,
            ["in_force_from"] = JsonValue.Create(rule.From),
            ["corrects"] = rule.Corrects,
            [RuleArea.Field] = division,
            // The file becomes law only once a second person has compared it with the source text.
            ["trust"] = Trust.Text.Word(),
            ["origin"] = $"{db.Caller.Name}于{BeijingTime.InChinese(db.Today)}由表格“{fileName}”导入",
        };
        foreach (var (field, value) in rule.Rows.Body())
            file[field] = value?.DeepClone();
        file["examples"] = new JsonArray();
        // Files are numbered in order of arrival, so that a correction is read after the file that it corrects.
        var folder = FolderOf(rule.Id);
        var number = law.Book.Rules.Count(each => each.Path.StartsWith(folder, StringComparison.Ordinal)) + 1;
        return new($"{folder}{number:0000}.json", Encoding.UTF8.GetBytes(file.ToJsonString(OwnLaw.Json)));
    }
}
