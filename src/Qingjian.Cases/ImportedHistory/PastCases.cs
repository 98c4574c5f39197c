using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Labels;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Cases.ImportedHistory;

/// <summary>The code shared by the two case imports: cause, origin, fine and agency, and the rows stored alongside a case.</summary>
internal abstract partial class PastCases(PastImportServices office, Workflow<Case> workflow, Rulebook book, InquiryLaw origins, IAgencies agencies)
    : PastImport<Case>(office, workflow)
{
    protected const string Party = "当事人",
        PartyType = "当事人类别",
        Cause = "案由",
        Facts = "违法事实",
        Source = "案件来源",
        Found = "发现日期",
        Filed = "立案日期",
        FilingNumber = "立案文号",
        Officers = "承办人",
        Number = "决定书文号",
        Decided = "决定日期",
        Yuan = "罚款金额（元）",
        TenThousands = "罚款金额（万元）",
        Unitless = "罚款金额",
        FineUnit = "金额单位";

    protected static readonly (string, PartyKind?)[] PartyKinds =
    [
        ("单位", PartyKind.Organisation),
        ("个人", PartyKind.Person),
        ("自然人", PartyKind.Person),
        ("法人及非法人组织", PartyKind.Organisation),
        ("法人", PartyKind.Organisation),
        ("非法人组织", PartyKind.Organisation),
        ("个体工商户", PartyKind.Organisation),
    ];

    private const decimal MaxYuan = 10_000_000_000;
    private readonly Dictionary<string, Agency?> bureaux = [];

    public override string Path => "/cases";
    protected override string Type => "case";
    protected Rulebook Book => book;

    protected static TemplateColumn PartyColumn =>
        new(Party, "单位全称或姓名。", Required: true, Width: 32)
        {
            Also = ["行政相对人名称", "企业名称", "单位名称", "被处罚单位", "被处罚当事人", "处罚对象", "CF_XDR_MC"],
        };

    private ILookup<string, string>? codesByName;

    protected static TemplateColumn PartyTypeColumn(string hint) =>
        new(PartyType, hint, Width: 10) { Also = ["行政相对人类别", "CF_XDR_LB"], Offers = ["单位", "个人"] };

    protected static TemplateColumn FactsColumn =>
        new(Facts, "如有超标倍数，请填写，例如“超标0.8倍”。", Required: true, Width: 50) { Also = ["主要违法事实", "违法行为", "处罚事由", "CF_SY"] };

    protected static IEnumerable<TemplateColumn> FineColumns(string hint) =>
        [
            new(Yuan, hint, Width: 16) { Also = ["罚款（元）", "处罚金额（元）"] },
            new(TenThousands, "与上一列只填一列。", Width: 16) { Also = ["罚款（万元）", "处罚金额（万元）", "CF_NR_FK"] },
        ];

    /// <summary>Columns for a register whose heading names no unit. They come last, because pending lists identify their cells by position.</summary>
    protected static IEnumerable<TemplateColumn> UnitlessFineColumns =>
        [
            new(Unitless, "仅在原表未注明单位（元或万元）时使用该列。", Width: 14) { Also = ["罚款", "处罚金额", "罚款数额", "罚金", "金额"], Measured = true },
            new(FineUnit, "上一列的单位；不填时，导入时选定一次。", Width: 10) { Also = ["罚款单位", "罚款金额单位"] },
        ];

    protected TemplateColumn CauseColumn(string hint) =>
        new(Cause, hint, Width: 36)
        {
            Also = ["违法行为类型", "CF_WFXW"],
            Offers = [.. book.Causes(Db.Today).All.DistinctBy(each => each.Code).Select(each => $"{each.Code} {each.Name}")],
        };

    protected TemplateColumn SourceColumn(bool required) =>
        new(Source, "线索来源。", required, Width: 14) { Also = ["线索来源"], Offers = [.. origins.Sources(Db.Today).Sources.Select(each => each.Name)] };

    /// <summary>The code of the origin; empty where the row does not say.</summary>
    protected string ReadSource(Cells cells) =>
        cells.Choice(
            Source,
            [
                .. origins.Sources(Db.Today).Sources.Select(each => (each.Name, each.Code)),
                ("信访投诉", "public_complaint"),
                ("信访举报", "public_complaint"),
                ("上级交办", "superior_transfer"),
                ("双随机抽查", "routine_inspection"),
                ("在线监控", "auto_monitoring"),
            ],
            ""
        );

    /// <summary>Returns the cause that the row names, or else the likeliest cause for its text; null if none fits.</summary>
    protected Cause? ReadCause(Cells cells, string facts, DateOnly day, string cited = "")
    {
        var (typed, catalogue) = (UserInput.ToHalfWidth(cells.Code(Cause)), book.Causes(Db.Today));
        var namedCause = catalogue.ListRows(typed.ToUpperInvariant()).FirstOrDefault() ?? FindCauseByName(typed, catalogue);
        if (namedCause is not null)
            cells.ReportMatch(Cause, namedCause.Name);
        var text = $"{typed}。{facts}";
        if (namedCause is not null)
            return namedCause;
        // 超标排放 alone is part of the names of several causes.
        if (
            typed.Length == 0
            && facts.Trim('。') is { Length: > 0 } trimmedFacts
            && catalogue.All.Where(row => row.Name.Contains(trimmedFacts, StringComparison.Ordinal)).DistinctBy(row => row.Code).Skip(1).Any()
        )
            return null;
        var hits = catalogue.Search(text, "", day).Take(3).Where(hit => MatchesCitation(cited, hit.Row));
        if (hits.FirstOrDefault(hit => hit.Sure || (!hit.Outdone && ContainsPhrase(text, hit.Row))) is not { Row: var guessed })
            return null;
        cells.Note(Cause, $"按文字推定为{guessed.Code} {guessed.Name}，请核对。");
        cells.ReportStored(Cause, guessed.Name);
        return guessed;
    }

    // A decision that cites articles has to cite one that punishes the cause. Only numbers are compared, because laws are abbreviated in many ways.
    private static bool MatchesCitation(string cited, Cause row) =>
        !cited.Contains('第', StringComparison.Ordinal)
        || row.Entry.Bases.SelectMany(basis => Citation.Parse(basis.Penalty) ?? [])
            .SelectMany(place => new[] { $"第{place.Article}条", $"第{ChineseNumber.Of(place.Article)}条" })
            .Any(article => cited.Contains(article, StringComparison.Ordinal));

    // Among hundreds of causes, some share a few characters with any text. A guess therefore needs the cause's full name or one of the officers' phrases in
    // full.
    private static bool ContainsPhrase(string text, Cause row) =>
        row
            .Entry.Words.Concat(row.Entry.Bases.SelectMany(basis => basis.Words.Append(basis.Title)))
            .Append(row.Name)
            .Any(phrase => phrase?.Split(' ').All(word => text.Contains(word, StringComparison.OrdinalIgnoreCase)) == true);

    // Lists also contain cause names from earlier catalogues, in full or cut at the first bracket. The current name takes precedence.
    private Cause? FindCauseByName(string typed, CauseCatalogue catalogue)
    {
        if (typed.Length == 0)
            return null;
        if (codesByName is null)
        {
            var entries = catalogue.All.Select(each => each.Entry).Concat(book.CausesEver()).Select(each => (each.Name, each.Code)).Distinct().ToList();
            codesByName = entries
                .Concat(entries.Select(each => (Name: each.Name.Split('(', '（', ':', '：')[0], each.Code)))
                .ToLookup(each => UserInput.ToHalfWidth(each.Name), each => each.Code);
        }
        return codesByName[typed].SelectMany(catalogue.ListRows).FirstOrDefault();
    }

    protected static string ReadFacts(Cells cells)
    {
        if (cells.Text(Facts).Length is 0 or > 4000)
            cells.AddFault(Facts, "请填写违法事实，不超过4000个字。");
        return cells.Text(Facts);
    }

    /// <summary>Reads the number of a penalty or no-penalty decision. An unreadable number gives null and a fault on its cell.</summary>
    /// <param name="imposed">The text of the decision, if the table has one.</param>
    protected static DecisionNumber? ReadDecisionNumber(Cells cells, DateOnly? decided, string imposed = "")
    {
        var number = DecisionNumber.Read(cells.Text(Number));
        // Some bureaus number their decisions like any other paper.
        var namesFine = new[] { Yuan, TenThousands, Unitless }.Any(title => cells.Optional(title) is not null);
        var isUnmarkedPenalty = number?.Kind == NumberedKind.Other && (namesFine || PenaltyWords().IsMatch(imposed));
        if (isUnmarkedPenalty)
            cells.Note(Number, "文号中没有“罚”字；该行写有处罚，按处罚决定导入，请核对。");
        if (number is null)
            cells.AddFault(Number, $"“{cells.Text(Number)}”不是文号，应如“渝环罚〔2024〕10号”。");
        else if (!isUnmarkedPenalty && number.Kind is not (NumberedKind.Penalty or NumberedKind.NoPenalty))
            cells.AddFault(Number, $"从文号看这是{number.Kind.InChinese()}，此处只导入处罚决定和不予处罚决定。");
        else if (decided is { } day && Math.Abs(day.Year - number.Year) > 1)
            cells.AddFault(Decided, $"决定日期与文号的年份{number.Year}不符，请核对。");
        else
            StoreNumber(cells, Number, number);
        return number;
    }

    [GeneratedRegex("(?<!不予|免予|免于|拟|拟处)(罚款|没收|警告)")]
    private static partial Regex PenaltyWords();

    /// <summary>Reads any other paper number, with the official brackets if it has the form of a document number; empty for none.</summary>
    protected static string ReadPaperNumber(Cells cells, string title)
    {
        var typed = cells.ReadLine(title, 60);
        if (DecisionNumber.Read(typed) is not { } number)
            return typed;
        StoreNumber(cells, title, number);
        return number.Written;
    }

    // Warns if the number lacks 号, because 渝环罚〔2024〕1 may be a truncated 渝环罚〔2024〕10号.
    private static void StoreNumber(Cells cells, string title, DecisionNumber number)
    {
        cells.ReportStored(title, number.Written);
        if (!cells.Text(title).Contains('号', StringComparison.Ordinal))
            cells.Note(title, $"文号末尾没有“号”字，可能已被截断。将记为“{number.Written}”，请对照原件核对序号。");
    }

    /// <summary>Reads the fine. Returns null if there is no fine, or after reporting a fault on its cell.</summary>
    /// <param name="cells">The row.</param>
    /// <param name="noPenalty">Whether the decision imposes no penalty.</param>
    /// <param name="wordsTitle">The column with the text of the decision, if the table has one. The text determines the unit, and must agree with the
    /// figure.</param>
    protected static Money? ReadFine(Cells cells, bool noPenalty, string? wordsTitle = null)
    {
        var words = FinesInWords.Read(wordsTitle is null || noPenalty ? "" : cells.Text(wordsTitle));
        var figures = new[] { Yuan, TenThousands, Unitless }
            .Select(title => (Title: title, Fine: Money.Of(ReadFigure(cells, title, words))))
            .Where(each => each.Fine is not null)
            .ToList();
        if (figures.FindIndex(each => each.Fine != figures[0].Fine) is > 0 and var other)
            cells.AddFault(figures[other].Title, "两列罚款金额不一致，请只填一列。");
        else if (figures is [(var title, { Yuan: not 0 and var yuan } fine), ..])
        {
            var unsupported = title == Yuan && !words.MatchesAmount(fine);
            if (yuan is < 0 or > MaxYuan)
                cells.AddFault(title, "罚款金额不合理，请核对单位是元还是万元。");
            else if (noPenalty)
                cells.AddFault(title, "不予处罚决定不应有罚款，请核对文号和金额。");
            else if (words.Any && !words.MatchesAmount(fine))
                cells.AddFault(title, $"此处为{FinesInWords.InFigures(fine)}，但{wordsTitle}中为{words.InFigures()}，请对照决定书改正其中一处。");
            else if (yuan < 50 && !words.MatchesAmount(fine))
                cells.AddFault(title, "罚款不到50元，可能是万元，请核对后填在正确的一列。");
            else if (unsupported && LooksLikeTenThousands(cells.Text(Yuan)))
                cells.AddFault(title, "带多位小数的数额通常以万元计，请核对后填在正确的一列；如单位确为元，请在数字后注明“元”。");
            else
            {
                // Such fines exist, but far more often somebody has typed yuan into this column.
                if (
                    title != Yuan
                    && yuan >= 2_000_000
                    && !words.MatchesAmount(fine)
                    && UserInput.ReadNumber(cells.Text(title)).Try(out var rawNumber, out _)
                    && rawNumber != yuan
                )
                    cells.Note(title, $"该列的单位是万元，将记为{UserInput.TrimZeros(rawNumber)}万元。如原件单位为元，请在数字后注明“元”再导入。");
                else if (yuan >= 20_000_000 && !words.MatchesAmount(fine))
                    cells.Note(title, $"将记为{UserInput.TrimZeros(yuan / 10_000)}万元，数额很大，请核对单位。");
                return fine;
            }
        }
        else if (words.Fine is { Yuan: <= MaxYuan } fineInWords)
        {
            cells.ReportStored(Yuan, FinesInWords.InFigures(fineInWords), $"未填写，按{wordsTitle}。");
            return fineInWords;
        }
        else if (words.Any)
            cells.Note(Yuan, $"{wordsTitle}中有几笔罚款（{words.InFigures()}），没有合计，不计入罚款金额；如需计入，请填写该列。");
        return null;
    }

    /// <summary>The national credit platform writes 万元 with six decimals.</summary>
    protected static bool LooksLikeTenThousands(string cell) => SmallWithDecimals().IsMatch(UserInput.ToHalfWidth(cell));

    private static decimal? ReadFigure(Cells cells, string title, FinesInWords words)
    {
        if (cells.Optional(title) is not { } text)
            return null;
        if (UserInput.ReadNumber(text).Try(out var rawNumber, out _) && rawNumber is >= 0 and <= MaxYuan && !text.Contains('%', StringComparison.Ordinal))
        {
            decimal? yuanByHeading =
                title == Yuan ? rawNumber
                : title == TenThousands ? rawNumber * 10_000
                : null;
            if (
                rawNumber > 0
                && !words.MatchesAmount(new(yuanByHeading ?? 0))
                && Array.Find([rawNumber, rawNumber * 10_000], each => words.MatchesAmount(new(each))) is > 0 and var yuanByWords
            )
            {
                cells.ReportStored(
                    title,
                    FinesInWords.InFigures(new(yuanByWords)),
                    $"按决定的文字，该数的单位是{(yuanByWords == rawNumber ? "元" : "万元")}。"
                );
                return yuanByWords;
            }
            if (title == Unitless && rawNumber > 0)
            {
                var unit = cells.Optional(FineUnit) ?? cells.AskMeaning(FineUnit, "", ["元", "万元"], "表中未写明罚款金额的单位。");
                if (unit is null)
                    return null;
                text += unit;
            }
        }
        if (title != Unitless)
            return cells.Number(title) is { } number ? Math.Clamp(number, -1, MaxYuan + 1) * (title == Yuan ? 1 : 10_000) : null;
        if (!Amounts.Read(text, "元").Try(out var yuan, out var why))
        {
            cells.AddFault(title, why.Message);
            return null;
        }
        cells.ReportStored(title, FinesInWords.InFigures(new(yuan)));
        return yuan;
    }

    [GeneratedRegex(@"^[0-9]{1,3}\.[0-9]{4,6}$")]
    private static partial Regex SmallWithDecimals();

    protected async Task<Agency?> FindAgency(string division, CancellationToken ct) =>
        bureaux.TryGetValue(division, out var known) ? known : bureaux[division] = await agencies.FindForDivision(division, ct);

    /// <summary>A filing known only to have taken place: nobody is named as having proposed or approved it.</summary>
    protected static Filing FilingElsewhere(DateOnly day) =>
        new(
            "历史导入，立案材料见原案卷",
            new(PrimaFacie: true, Punishable: true, OwnJurisdiction: true, WithinLimitation: true),
            "",
            "",
            BeijingTime.StartOf(day)
        );

    /// <summary>Adds the statistics row in the same commit as the case, so that the case counts at once.</summary>
    protected void AddTally(Case caseFile, IReadOnlyList<DeadlineInstance> clocks) =>
        Db.Add(new CaseTally { Id = caseFile.Id, Division = caseFile.Division }).Entity.UpdateFrom(caseFile, clocks, []);

    protected override async Task RemoveDependents(Case entity, bool forGood, CancellationToken ct)
    {
        var id = entity.Id;
        await Db.BeginTransaction(ct);
        await Db.Set<CaseTally>().IgnoreQueryFilters().Where(each => each.Id == id).ExecuteDeleteAsync(ct);
        await Db.Set<DeadlineInstance>().IgnoreQueryFilters().Where(each => each.OwnerId == id).ExecuteDeleteAsync(ct);
        await Db.Set<FineStretch>().IgnoreQueryFilters().Where(each => each.AccountId == id).ExecuteDeleteAsync(ct);
        await Db.Set<FineReceipt>().IgnoreQueryFilters().Where(each => each.AccountId == id).ExecuteDeleteAsync(ct);
        if (forGood)
            await Db.Set<CaseLabelled>().IgnoreQueryFilters().Where(each => each.CaseId == id).ExecuteDeleteAsync(ct);
        Db.RemoveRange(await Db.Clues.Where(each => each.Id == entity.ClueId).ToListAsync(ct));
    }
}
