using Qingjian.Judgement;
using Qingjian.Judgement.Cards;
using Qingjian.Monitoring.Counting.Amounts;
using Qingjian.Monitoring.Counting.Transmission;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Monitoring.Supervision.Cards;

/// <summary>季度测算: finds the yellow and red candidates of a quarter. The numbers of every candidate are kept with every day they come from.</summary>
internal static class RunQuarter
{
    private const string LostHoursNote = "本年有小时数据因平台中断而缺失，非企业原因；有效日均值可能因此偏少，年排放量可能含替代值，审定前请核对";

    internal sealed record Request(
        [FormField("年份", Min = 2015, Max = 2100, Code = "quarter")] int Year,
        [FormField("季度", Min = 1, Max = 4, Code = "quarter")] int Quarter
    );

    internal sealed record Ran(string RunId, int Units, int Yellow, int Red, bool Preview);

    public static void Map(RouteGroupBuilder cards) => cards.MapPost("/runs", Handle).Requires(Permission.CheckOrders).WithSummary("进行黄红牌季度测算");

    [Signals("cards", "inbox")]
    private static async Task<Outcome<Ran>> Handle(
        [Validated] Request request,
        MonitoringDb db,
        Rulebook book,
        CountQuarter count,
        AmountRows amounts,
        Workflow<Card> workflow,
        CancellationToken ct
    )
    {
        var today = db.Today;
        var first = new DateOnly(request.Year, request.Quarter * 3 - 2, 1);
        var end = first.AddMonths(3).AddDays(-1);
        if (first > today)
            return Refusal.OfField("quarter-ahead", "quarter", "该季度尚未开始，没有可测算的数据。");
        if (book.CardsOn(end, LawPlaces.AppliesIn(db.Caller.DivisionCode)) is not { } rule)
            return Refusal.Of("no-rule-on-day", $"{end:yyyy-MM-dd}本地没有施行中的黄红牌办法。如本地有该项制度，请到“全部功能 › 法规和规则 › 本地规则”导入。");
        var earlierCards = await db.Set<Card>().Where(card => card.Year == request.Year && card.Quarter == request.Quarter).ToListAsync(ct);
        if (earlierCards.Any(card => card.State is CardState.Approved or CardState.Published or CardState.Released))
            return Refusal
                .Of("quarter-decided", $"{request.Year}年第{request.Quarter}季度已有审定或公布的名单，不能再测算。")
                .WithStatus(StatusCodes.Status409Conflict);

        var (year, quarter) = request.Quarter == 1 ? (request.Year - 1, 4) : (request.Year, request.Quarter - 1);
        var previousCards = (
            await db.Set<Card>()
                .AsNoTracking()
                .Where(card => card.Year == year && card.Quarter == quarter && (card.State == CardState.Published || card.State == CardState.Released))
                .ToListAsync(ct)
        ).ToDictionary(card => card.EnterpriseId!);
        var units = await count.ListUnits(first, end < today ? end : today, rule, ct);
        var mainFactors = rule.AirFactors.Concat(rule.WaterFactors).ToHashSet();
        var yearAmounts = (await amounts.ListRows(RateLevel.Enterprise, request.Year, factor: null, db.Caller.Division, ct, until: end))
            .Where(row => row.PermitTonnes is not null && mainFactors.Contains(row.Factor))
            .ToLookup(row => row.EnterpriseId!, row => new YearAmount(row.FactorName, row.Total / 1000m, row.PermitTonnes!.Value));
        var january = new DateOnly(request.Year, 1, 1);
        var excusedEnterprises = await db
            .DayTransmissions.Where(row => row.Excused > 0 && row.SupersededAt == null && row.Day >= january && row.Day <= end)
            .Select(row => row.EnterpriseId)
            .Distinct()
            .ToHashSetAsync(ct);
        var run = NewId.Make();
        var found = units
            .Select(unit =>
                Judge(
                    run,
                    request,
                    unit,
                    [.. yearAmounts[unit.Enterprise.Id]],
                    previousCards.GetValueOrDefault(unit.Enterprise.Id),
                    rule,
                    today,
                    end >= today,
                    excusedEnterprises.Contains(unit.Enterprise.Id),
                    db
                )
            )
            .OfType<Card>()
            .ToList();
        db.RemoveRange(earlierCards);
        foreach (var card in found)
            workflow.AddNew(
                card,
                "run",
                end >= today ? "预测算列入" : "测算列入",
                new
                {
                    card.RunId,
                    card.EnterpriseId,
                    card.Colour,
                    card.Valid,
                    card.Exceeding,
                }
            );
        var (yellow, red) = (found.Count(card => card.Colour == CardColour.Yellow), found.Count(card => card.Colour == CardColour.Red));
        db.Add(
            new CardRun
            {
                Id = run,
                Year = request.Year,
                Quarter = request.Quarter,
                Division = db.Caller.Division,
                Rule = rule.Rule.Digest,
                Join = rule.Join,
                Units = units.Count,
                Yellow = yellow,
                Red = red,
                Preview = end >= today,
                RanByName = db.Caller.Name,
                RanAt = db.Now,
            }
        );
        var audit = new AuditRecord(
            "card.run",
            "card-run",
            run,
            $"测算{request.Year}年第{request.Quarter}季度黄红牌：{units.Count}家中黄牌{yellow}家、红牌{red}家"
        );
        await db.Commit(
            audit.AddEvidence(
                "config",
                new
                {
                    run,
                    request.Year,
                    request.Quarter,
                    rule = rule.Rule.Digest,
                    units = units.Count,
                    cards = found.Select(card => new
                    {
                        card.Id,
                        card.EnterpriseId,
                        card.Colour,
                        card.Valid,
                        card.Exceeding,
                    }),
                }
            ),
            ct
        );
        return new Ran(run, units.Count, yellow, red, end >= today);
    }

    private static Card? Judge(
        string run,
        Request quarter,
        CountQuarter.Unit unit,
        IReadOnlyList<YearAmount> yearAmounts,
        Card? previousCard,
        CardRule rule,
        DateOnly today,
        bool preview,
        bool lostHours,
        MonitoringDb db
    )
    {
        var (valid, exceeding) = (unit.Days.Count(day => day.Valid), unit.Days.Count(day => day.Exceeding));
        var facts = new CardFacts(valid, exceeding, yearAmounts, previousCard is not null, previousCard?.CorrectionDue, previousCard?.CorrectedOn);
        var finding = JudgeCard.Judge(facts, rule, today);
        return finding.Colour is not { } colour
            ? null
            : new Card
            {
                Id = NewId.Make(),
                RunId = run,
                Year = quarter.Year,
                Quarter = quarter.Quarter,
                EnterpriseId = unit.Enterprise.Id,
                EnterpriseName = unit.Enterprise.Name,
                Division = unit.Enterprise.Division,
                Colour = colour,
                Valid = valid,
                Exceeding = exceeding,
                Share = finding.Share,
                Working = lostHours ? [.. finding.Working, LostHoursNote] : finding.Working,
                Days = unit.Days,
                Preview = preview,
                CreatedAt = db.Now,
            };
    }
}
