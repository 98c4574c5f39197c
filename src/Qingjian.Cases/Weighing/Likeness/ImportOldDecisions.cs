using Microsoft.EntityFrameworkCore;
using Qingjian.Cases.Ordinary;
using Qingjian.Judgement;
using Qingjian.Platform.Access;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Qingjian.Vocabulary;

namespace Qingjian.Cases.Weighing.Likeness;

/// <summary>A bureau's register of earlier decisions, a row for each; also a file of 双公示, by its headings or its column codes.</summary>
internal sealed class ImportOldDecisions(MattersDb db, Rulebook book, CaseLaw law, IDivisions divisions) : IImportKind
{
    private const string Number = "决定书文号",
        Party = "当事人",
        Code = "统一社会信用代码",
        Division = "区县",
        Cause = "案由",
        Facts = "违法事实",
        Found = "发现日期",
        Decided = "决定日期",
        Yuan = "罚款金额（元）",
        TenThousands = "罚款金额（万元）";

    private const decimal Most = 10_000_000_000;

    public string Key => "old-decisions";
    public string Name => "历史处罚决定";
    public Duty Duty => Duty.Publish;
    public int Order => 85;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken stop) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Number, "照原件填写，方括号、圆括号都能读。", Required: true, Example: "渝环罚〔2024〕10号", Width: 28)
            {
                Also = ["文号", "行政处罚决定书文号", "处罚文号", "决定文书号", "CF_WSH"],
            },
            new(Party, "单位全称或者姓名。", Required: true, Width: 32)
            {
                Also = ["行政相对人名称", "企业名称", "单位名称", "被处罚单位", "处罚对象", "CF_XDR_MC"],
            },
            new(Code, "有的请填，用来查找同一当事人以前的违法；9位的组织机构代码也可以，不要填身份证号码。", Width: 22)
            {
                Also = ["信用代码", "行政相对人代码", "组织机构代码", "CF_XDR_SHXYM"],
            },
            new(Division, "县（市、区）的名称或者6位代码；不填为本单位的区域。", Width: 14) { Also = ["所在区县", "县区", "行政区"] },
            new(Cause, "不填的按违法事实推定，请在预览中核对。", Width: 36)
            {
                Also = ["违法行为类型", "CF_WFXW"],
                Offers = [.. law.Causes(db.Today).Select(each => $"{each.Code} {CaseLaw.Short(each.Name)}")],
            },
            new(Facts, "有超标倍数的请写明，如“超标0.8倍”。", Required: true, Width: 50) { Also = ["主要违法事实", "违法行为", "处罚事由", "CF_SY"] },
            new(Found, "不填按决定日期。", Example: "2025-03-01", Width: 12) { Also = ["检查日期"] },
            new(Decided, "决定书上的日期。", Required: true, Example: "2025-05-20", Width: 12) { Also = ["处罚决定日期", "处罚日期", "作出日期", "CF_JDRQ"] },
            new(Yuan, "没有罚款或者不详的留空。", Width: 16) { Also = ["罚款（元）", "处罚金额（元）"] },
            new(TenThousands, "与上一列只填一列。", Width: 16) { Also = ["罚款（万元）", "处罚金额（万元）", "CF_NR_FK"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken stop)
    {
        var today = db.Today;
        var stored = await db.Set<OldDecision>().IgnoreQueryFilters().Select(each => each.NumberKey).ToHashSetAsync(stop);
        var above = new Dictionary<string, string>();
        return row =>
        {
            var cells = new Cells(columns, row);
            var (number, party, facts, decided) = (
                DecisionNumber.Read(cells.Text(Number)),
                Typed.Line(cells.Text(Party)),
                cells.Text(Facts),
                cells.Day(Decided)
            );
            if (number is null)
                cells.Fault(Number, $"“{cells.Text(Number)}”不是文号，应如“渝环罚〔2024〕10号”。");
            else if (number.Kind is not (NumberedKind.Penalty or NumberedKind.NoPenalty))
                cells.Fault(Number, $"从文号看这是{number.Kind.InChinese()}，这里只导入处罚决定和不予处罚决定。");
            else if (stored.Contains(number.Key) || !above.TryAdd(number.Key, row.Place()))
                cells.Fault(Number, above.TryGetValue(number.Key, out var place) ? $"与{place}是同一个文号。" : "这个文号已经导入过。");
            else if (decided is { } day && Math.Abs(day.Year - number.Year) > 1)
                cells.Fault(Decided, $"决定日期与文号的年份{number.Year}不符，请核对。");
            if (party.Length is 0 or > 200)
                cells.Fault(Party, "请填写当事人，不超过200个字。");
            if (facts.Length is 0 or > 4000)
                cells.Fault(Facts, "请填写违法事实，不超过4000个字。");
            if (decided is null || decided > today)
                cells.Fault(Decided, "请填写决定日期，不能晚于今天。");
            var found = cells.Day(Found) ?? decided ?? today;
            if (found > decided)
                cells.Fault(Found, "发现日期不能晚于决定日期。");
            var division = cells.Optional(Division) is { } named ? divisions.CodeOf(named, db.Caller.Division) : db.Caller.DivisionCode;
            if (divisions.Find(division) is null || !division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
                cells.Fault(Division, "请填写管辖范围内的县（市、区）。");
            var (cause, fine, code) = (CauseOf(cells, facts, found), FineOf(cells, number), CodeOf(cells));
            return ValueTask.FromResult(cells.Close(new Dictionary<string, string>(), () =>
                {
                    db.Add(
                        new OldDecision
                        {
                            Id = NewId.Make(),
                            Division = division,
                            Number = number!.Written,
                            NumberKey = number.Key,
                            NoPenalty = number.Kind == NumberedKind.NoPenalty,
                            Party = party,
                            PartyKey = Typed.NameKey(party),
                            CreditCode = code,
                            CauseCode = cause!.Code,
                            CauseName = CaseLaw.Short(cause.Name),
                            Facts = facts,
                            FoundOn = found,
                            DecidedOn = decided!.Value,
                            Fine = fine,
                            ImportedByName = db.Caller.Name,
                            ImportedAt = db.Now,
                        }
                    );
                    return Task.FromResult<Act?>(null);
                }));
        };
    }

    private static string? CodeOf(Cells cells)
    {
        if (cells.Optional(Code) is not { } typed)
            return null;
        if (CreditCode.OrganisationCodeOf(typed) is { } older)
            return older;
        if (CreditCode.Read(typed).Try(out var code, out var why))
            return code.Code.Value;
        cells.Fault(Code, why.Message);
        return null;
    }

    private Cause? CauseOf(Cells cells, string facts, DateOnly day)
    {
        var (typed, catalogue) = (Typed.Narrow(cells.Code(Cause)), book.Causes(db.Today));
        if (
            catalogue.All.FirstOrDefault(each =>
                each.Code.Equals(typed, StringComparison.OrdinalIgnoreCase) || Typed.Narrow(CaseLaw.Short(each.Name)) == typed
            ) is
            { } named
        )
            return named;
        if (catalogue.Suggest($"{typed}。{facts}", "", day) is [var likeliest, ..] && catalogue.All.First(each => each.Code == likeliest) is var guessed)
        {
            cells.Check.Note(Cause, $"按文字推定为{guessed.Code} {CaseLaw.Short(guessed.Name)}，请核对。");
            return guessed;
        }
        cells.Fault(Cause, "看不出是哪个案由，请从下拉列表中选择。");
        return null;
    }

    private static Money? FineOf(Cells cells, DecisionNumber? number)
    {
        var (yuan, large) = (cells.Number(Yuan), cells.Number(TenThousands));
        if (yuan is < 0 or > Most || large is < 0 or > Most / 10_000)
            cells.Fault(yuan is null ? TenThousands : Yuan, "罚款金额不合理，请核对单位是元还是万元。");
        else if (yuan is not null && large is not null && yuan != large * 10_000)
            cells.Fault(TenThousands, "两列罚款金额不一致，请只填一列。");
        else if (yuan is > 0 and < 50)
            cells.Fault(Yuan, "罚款不到50元，可能是万元，请核对后填在正确的一列。");
        else if ((yuan ?? large * 10_000) is > 0 and var fine)
        {
            if (number?.Kind != NumberedKind.NoPenalty)
                return new Money(fine);
            cells.Fault(Yuan, "不予处罚决定不应有罚款，请核对文号和金额。");
        }
        return null;
    }
}
