using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>Imports a list that a document has decided: key units for a year, the positive list for a term. Its sources are listed at once; a source that has
/// no file yet is an error. A user who may only propose a list for a term imports proposals, which the head of enforcement decides in one action.</summary>
internal sealed class ListingImport(RegistryDb db, ISources sources, ListLaw law, Grounds grounds, Workflow<Listing> workflow, LiveSignals live) : IImportKind
{
    private const string Firm = "企业名称",
        Code = "统一社会信用代码",
        List = "名单",
        Category = "名录类别",
        Year = "年度",
        Document = "依据文件",
        From = "列入日期",
        Until = "截止日期";

    private const int FirstYear = 2000;

    private static readonly Dictionary<string, string> NoFieldMap = [];

    public string Key => "listings";
    public string Name => "年度名录";
    public Permission Duty => Permission.EditSources;
    public int Order => 60;
    public ModuleDb Db => db;

    // The first list is the default when a table names none.
    private List<SourceList> Lists => [.. law.Now.OrderByDescending(list => list.Yearly)];

    public bool IsFor(Caller caller) => caller.May(Duty) || caller.May(Permission.DispatchTasks);

    /// <summary>Returns the posts that import a list if the caller may not; null if the caller may. A source listed for a term is spared visits or watched more
    /// closely, which the head of enforcement decides.</summary>
    public static string? CheckMayImport(SourceList list, Caller caller) =>
        caller.May(list.Yearly ? Permission.EditSources : Permission.DispatchTasks) ? null
        : list.Yearly ? "监管科室或监控中心"
        : "执法机构负责人";

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Firm, "已登记企业的全称；填了信用代码的可以不填。", Example: "演示水泥有限公司", Width: 32)
            {
                Also = ["单位名称", "污染源名称", "排污单位", "排污单位名称", "企业全称", "企业详细名称", "重点排污单位名称", "企业", "name"],
            },
            new(Code, "18位；没有代码的单位留空，按名称查找。", Example: "91130200699229617X", Width: 22)
            {
                Also = ["信用代码", "社会信用代码", "组织机构代码", "uscc"],
            },
            new(List, $"写有年度或类别的，不填默认为{Lists.FirstOrDefault()?.Name}。", Choices: [.. Lists.Select(list => list.Name)], Width: 20),
            new(Category, "如重点单位属于多个类别，请用顿号分隔；如整份清单相同，可以统一填写。", Example: "水环境、大气环境", Width: 20)
            {
                Offers = [.. Lists.SelectMany(list => list.Categories).Distinct()],
                Ticked = [.. Lists.SelectMany(list => list.CategoryWords()).Select(each => each.Word), .. ListTitles.ShortWords],
                ReadTitle = text => ListTitles.FindCategory(text, Lists),
                Also = ["类别", "重点单位类别", "重点排污单位类别", "环境要素", "管理类别", "重点排污单位类型", "重点单位类型", "名录类型", "要素类别"],
            },
            new(Year, "按年度公布的名录必填；如整份清单相同，可以统一填写。", Example: "2026", Width: 8)
            {
                Also = ["名录年度", "年份"],
                ReadTitle = ListTitles.FindYear,
                Offers = [.. new[] { 0, 1, -1, -2 }.Select(years => FormattableString.Invariant($"{db.Today.Year + years}"))],
            },
            new(Document, "公布名单的文件名称和文号。", Required: true, Example: "关于公布2026年环境监管重点单位名录的通知", Width: 36)
            {
                Also = ["文件", "文号", "公布文件", "依据", "列入理由", "纳入理由", "纳入依据"],
            },
            new(From, "不按年度的名单才填；不填默认为导入当天。", Example: "2026-07-01", Width: 12) { Also = ["纳入时间", "纳入日期", "列入时间", "起始日期"] },
            new(Until, "不按年度的名单才填；不填时按规定的期限。", Example: "2028-06-30", Width: 12)
            {
                Also = ["有效期至", "到期时间", "到期日期", "截止时间"],
            },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var (lists, owners) = (Lists, await sources.LoadOwners(ct));
        var stored = (await db.Listings.AsNoTracking().ToListAsync(ct)).ToLookup(each => (each.EnterpriseId, each.List));
        // An export writes the category behind the list's name.
        List<(string Word, (SourceList? List, string? Category) Value)> names =
        [
            .. lists.Select(list => (list.Name, ((SourceList?)list, (string?)null))),
            .. lists.SelectMany(list => list.CategoryWords().Select(each => (list.NameWith(each.Word), ((SourceList?)list, (string?)each.Category)))),
        ];
        var seen = new Dictionary<(string, string, string, int?), string>();
        var exclusiveListed = new HashSet<string>();
        return Check;

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var owner = owners.FindEnterprise(cells, Code, Firm);
            // 正面清单 and 重点排污单位名录 are also part of each name with a category.
            var listChoices = names.Exists(name => name.Word == cells.Text(List)) ? names : names[..lists.Count];
            var defaultChoice = names.FirstOrDefault().Value;
            if (lists.Count > 1 && IsListUnspecified(cells, lists))
            {
                var chosen = cells.AskMeaning(List, "", lists.ConvertAll(each => each.Name), "未填写名单和年度，无法判断名单种类。");
                defaultChoice = (lists.Find(each => each.Name == chosen), null);
            }
            if (cells.Choice(List, listChoices, defaultChoice) is not ({ } list, var namedCategory) || cells.Faults.HasField(List))
                return SkipRow(cells);
            cells.ReportFilled(List, list.Name);
            var document = cells.Text(Document);
            var ownerListings = stored[(owner?.Id, list.Code)].ToList();
            // A proposal that was never listed has no dates, so it is recognised by its reason.
            if (ownerListings.Exists(each => each.From is null && each.Reason == document && cells.Optional(Year) is null && cells.Optional(From) is null))
                return SkipRow(cells);
            if (document.Length is 0 or > 500)
                cells.AddFault(Document, document.Length == 0 ? "请填写公布名录的文件。" : "文件名称不能超过500字。");
            var categories = namedCategory is null ? ReadCategories(cells, list) : [namedCategory];
            if (!list.Yearly && CheckMayImport(list, db.Caller) is not null && cells.Optional(From) is null && cells.Optional(Until) is null)
                return owner is null || !cells.IsGood ? SkipRow(cells) : await CheckProposal(cells, row, owner, list, categories, document);
            if ((list.Yearly ? ReadYearTerm(cells, list) : ReadTerm(cells, list)) is not { } term || owner is null || !cells.IsGood)
                return SkipRow(cells);

            var newCategories = new List<string>();
            foreach (var category in categories)
                if (ownerListings.Exists(each => CoversTerm(each, list, category, term)))
                    continue;
                else if (!seen.TryAdd((owner.Id, list.Code, category, term.Year), row.DescribePlace()))
                    cells.AddFault(Firm, $"“{owner.Name}”与{seen[(owner.Id, list.Code, category, term.Year)]}重复。");
                else
                    newCategories.Add(category);
            if (newCategories.Count == 0)
                return SkipRow(cells);
            if (CheckMayImport(list, db.Caller) is { } allowedPosts)
                cells.AddFault(List, $"{list.Name}请由{allowedPosts}导入。{(list.Yearly ? "" : "如需提请其审核，请勿填写列入日期和截止日期。")}");
            else if (term.Until >= db.Today && await grounds.CheckEligibility(list, owner.Id, ct) is { } ground)
                cells.AddFault(Firm, $"“{owner.Name}”不符合{list.Name}的条件：{ground}。");
            else if (term.Until >= db.Today && Grounds.FindOppositeList(list) is not null && !exclusiveListed.Add(owner.Id))
                cells.AddFault(Firm, $"“{owner.Name}”不能同时列入正面清单和特殊监管名单，请删去一行。");
            return cells.ToCheckedRow(NoFieldMap, () => AddListings(owner, list, newCategories, term, document));
        }

        async Task<CheckedRow> CheckProposal(
            Cells cells,
            ImportRow row,
            SourceEnterprise owner,
            SourceList list,
            IReadOnlyList<string> categories,
            string reason
        )
        {
            var activeListings = stored[(owner.Id, list.Code)].Where(each => each.State is ListingState.Proposed or ListingState.Listed);
            var newCategories = categories.Except(activeListings.Select(each => each.Category)).ToList();
            if (newCategories.Count == 0)
                return SkipRow(cells);
            foreach (var category in newCategories.Where(category => !seen.TryAdd((owner.Id, list.Code, category, null), row.DescribePlace())))
                cells.AddFault(Firm, $"“{owner.Name}”与{seen[(owner.Id, list.Code, category, null)]}重复。");
            if (await grounds.CheckEligibility(list, owner.Id, ct) is { } ground)
                cells.AddFault(Firm, $"“{owner.Name}”不符合{list.Name}的条件：{ground}。");
            cells.ReportFilled(From, "待审核", "导入后由执法机构负责人审核，从审核通过当天起算。");
            return cells.ToCheckedRow(NoFieldMap, () => AddListings(owner, list, newCategories, term: null, reason));
        }
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("listings");
        return Task.CompletedTask;
    }

    private sealed record Term(int? Year, DateOnly From, DateOnly Until);

    // Only a known category identifies the list: a positive list may have categories of its own, which differ from those of key units.
    private static bool IsListUnspecified(Cells cells, List<SourceList> lists) =>
        cells.Optional(List) is null
        && cells.Optional(Year) is null
        && !lists.SelectMany(list => list.CategoryWords()).Any(each => cells.Text(Category).Contains(each.Word, StringComparison.Ordinal));

    private static CheckedRow SkipRow(Cells cells) =>
        cells.ToCheckedRow(NoFieldMap, () => Task.FromResult<AuditRecord?>(null)) is var row && row.IsGood ? row with { Changes = [] } : row;

    // A source that was removed before the end of its term is not listed again by the same document.
    private static bool CoversTerm(Listing stored, SourceList list, string category, Term term) =>
        stored.State != ListingState.Refused
        && (list.CategoryOf(stored.Category) ?? "") == category
        && (list.Yearly ? stored.Year == term.Year : stored.From == term.From || (stored.From <= term.Until && stored.Until >= term.From));

    private static IReadOnlyList<string> ReadCategories(Cells cells, SourceList list)
    {
        if (list.Categories.Count == 0)
        {
            if (cells.Optional(Category) is not null)
                cells.ReportStored(Category, "", $"{list.Name}不分类别。");
            return [""];
        }
        if (cells.Optional(Category) is null)
            cells.AddFault(Category, $"请填写类别：{string.Join('、', list.Categories)}。如整份清单相同，可以统一填写。");
        return cells.ReadChoices(Category, list.CategoryWords());
    }

    private Term? ReadYearTerm(Cells cells, SourceList list)
    {
        var year = cells.ReadInteger(Year);
        if (year is null && cells.Optional(Year) is null)
            cells.AddFault(Year, "请填写名录的年度，如2026。");
        else if (year is < FirstYear || year > db.Today.Year + 1)
            cells.AddFault(Year, $"年度应在{FirstYear}至{db.Today.Year + 1}之间。");
        else if (year is not null)
            return new(year, new(year.Value, 1, 1), list.LastDayFrom(new(year.Value, 1, 1)));
        return null;
    }

    private Term? ReadTerm(Cells cells, SourceList list)
    {
        var from = cells.Day(From) ?? db.Today;
        if (from > db.Today || from.Year < FirstYear)
        {
            cells.AddFault(From, $"列入日期应在{FirstYear}年至今天之间。尚未生效的名单，请于生效后导入。");
            return null;
        }
        var until = cells.EndOfTerm(Until, from) ?? list.LastDayFrom(from);
        if (until < from)
            cells.AddFault(Until, "截止日期早于列入日期，请核对。");
        cells.ReportFilled(From, from, "未填写，取导入当天。");
        cells.ReportFilled(Until, until, $"未填写，按规定的{list.Months}个月。");
        return new(Year: null, from, until);
    }

    // Without a term the listings are added as proposals.
    private Task<AuditRecord?> AddListings(SourceEnterprise owner, SourceList list, List<string> categories, Term? term, string document)
    {
        var isExpired = term?.Until < db.Today;
        foreach (var category in categories)
            workflow.AddNew(
                new Listing
                {
                    Id = NewId.Make(),
                    Division = owner.Division,
                    EnterpriseId = owner.Id,
                    EnterpriseName = owner.Name,
                    List = list.Code,
                    ListName = list.NameWith(category),
                    Category = category,
                    Year = term?.Year,
                    Reason = document,
                    ProposedAt = db.Now,
                    ProposedBy = db.Caller.PersonId,
                    From = term?.From,
                    Until = term?.Until,
                    State =
                        term is null ? ListingState.Proposed
                        : isExpired ? ListingState.Removed
                        : ListingState.Listed,
                    RemovedFor = isExpired ? WatchListings.ExpiredReason : "",
                },
                "import",
                $"{(term is null ? "提出" : term.Year is { } year ? $"按{year}年名录" : "按文件")}列入{list.NameWith(category)}",
                reason: document
            );
        return Task.FromResult<AuditRecord?>(null);
    }
}
