using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.SpotPenalties;

/// <summary>A penalty on the spot as it was entered, with what the clue and the law say.</summary>
internal sealed record SpotDraft(
    DecideOnSpot.Request Ask,
    CaseDraft Draft,
    Party Party,
    string? SourceId,
    SummaryLimits Limits,
    DateOnly Today,
    Clue Clue,
    CancellationToken Stop
);

/// <summary>The requirements for an on-the-spot penalty (处罚法 arts 51, 52; 办法30 art 68).</summary>
internal static class SpotRules
{
    public static readonly Rule<SpotDraft>[] RequestRules =
    [
        new(
            "spot-penalty",
            "处罚是警告，或大于零的罚款",
            "",
            it => it.Ask.Fine is { } fine ? fine <= Money.Zero || !fine.IsWholeFen : !it.Ask.Warning,
            "请选择警告，或填写罚款数额：大于零，最多两位小数。"
        )
        {
            Field = "fine",
        },
        new("spot-limit", "罚款不超过当场处罚的限额", "行政处罚法第五十一条", it =>
            (it.Party.CountsAs() == PartyKind.Person ? (it.Limits.Person, "公民") : (it.Limits.Organisation, "法人或者其他组织")) is var (max, whom)
            && it.Ask.Fine > max
                ? $"对{whom}当场罚款不得超过 {max} 元。请提请立案，按普通程序办理。"
                : null
        )
        {
            Field = "fine",
        },
        new("spot-step", "已经出示执法证件", "生态环境行政处罚办法第六十八条第一项", it => !it.Ask.CertificatesShown, "须先向当事人出示执法证件。")
        {
            Field = "certificatesShown",
        },
        new(
            "spot-step",
            "已经说明违法事实、处罚和依据，告知陈述、申辩权利",
            "生态环境行政处罚办法第六十八条第三项",
            it => !it.Ask.RightsTold,
            "须先说明违法事实、拟作的处罚和依据，并告知陈述、申辩权利。"
        )
        {
            Field = "rightsTold",
        },
        new(
            "spot-step",
            "已经听取并记录陈述、申辩",
            "生态环境行政处罚办法第六十八条第四项",
            it => it.Ask.Statement.Trim().Length is 0 or > 2000,
            "须听取并记录当事人的陈述、申辩，不超过2000个字。"
        )
        {
            Field = "statement",
        },
        new(
            "spot-step",
            "写明对陈述、申辩是否采纳",
            "生态环境行政处罚办法第六十八条第四项",
            it => it.Ask.Finding.Trim().Length is 0 or > 2000,
            "请填写对陈述、申辩是否采纳，不超过2000个字。"
        )
        {
            Field = "finding",
        },
        new(
            "spot-uncertain",
            "违法事实确凿",
            "行政处罚法第五十一条",
            it => !it.Ask.FactsCertain,
            "违法事实确凿的，才能当场处罚。如当事人的异议无法现场核实，请提请立案，按普通程序办理。"
        )
        {
            Field = "factsCertain",
        },
        new(
            "spot-gains",
            "当事人没有违法所得",
            UnlawfulGains.Article,
            it => UnlawfulGains.AreStatedIn(it.Ask.Facts),
            "违法事实认定了违法所得，应当没收，不能当场处罚。请提请立案。"
        )
        {
            Field = "facts",
        },
        new("cash-barred", "有罚款才当场收缴", "", it => it.Ask is { Cash: not null, Fine: null }, "没有罚款，不能当场收缴。") { Field = "cash" },
        new("cash-barred", "以小额为由当场收缴的，不超过法定数额", "行政处罚法第六十七条、第六十八条", it =>
            it.Ask.Cash?.Ground == CashGround.Small && it.Ask.Fine > it.Limits.Cash
                ? $"罚款超过 {it.Limits.Cash} 元，不能以小额为由当场收缴，请当事人到银行缴纳。"
                : null
        )
        {
            Field = "cash",
        },
        new(
            "cash-barred",
            "以其他理由当场收缴的，写明具体情形",
            "行政处罚法第六十八条、第六十九条",
            it => it.Ask.Cash is { Ground: not CashGround.Small } cash && string.IsNullOrWhiteSpace(cash.Note),
            "请填写可以当场收缴的具体情形。"
        )
        {
            Field = "cash",
        },
        new(
            "cash-barred",
            "以事后难以执行为由当场收缴的，选明原因",
            "行政处罚法第六十八条",
            it => it.Ask.Cash is { Ground: CashGround.HardToCollect } cash && !(cash.Obstacle is { } obstacle && Enum.IsDefined(obstacle)),
            "请选择事后难以执行的原因。如均不符合，则不能当场收缴，请当事人到银行缴纳。"
        )
        {
            Field = "cash",
        },
        new("cash-barred", "事后难以执行的原因与当事人的登记情况不矛盾", "行政处罚法第六十八条", it =>
            it is { Ask.Cash: { Ground: CashGround.HardToCollect, Obstacle: CashObstacle.NoFixedAbode }, Party.Kind: not PartyKind.Person }
                ? $"当事人登记的住所是“{it.Party.Address}”，不属于没有固定的住所或经营场所。请当事人到银行缴纳。"
                : null
        )
        {
            Field = "cash",
        },
        new(
            "cash-receipt",
            "当场收缴出具专用票据",
            "行政处罚法第七十条",
            it => it.Ask.Cash is { } cash && string.IsNullOrWhiteSpace(cash.ReceiptNo),
            "当场收缴必须出具财政部门统一制发的专用票据，请填写票据号。"
        )
        {
            Field = "cash",
        },
        new(
            "cash-barred",
            "在水上收缴的才有抵岸日期",
            "行政处罚法第七十一条",
            it => it.Ask.Cash is { LandsOn: { } landing } cash && (cash.Ground != CashGround.Remote || landing < it.Today || landing > it.Today.AddMonths(1)),
            "只有在水上收缴的才填写抵岸日期，请核对。"
        )
        {
            Field = "cash",
        },
    ];

    /// <summary>Rules on the kind and amount of the penalty under any basis, from the catalogue or typed.</summary>
    public static readonly Rule<(LawCandidate Basis, Money? Fine, bool Warns)>[] PenaltyRangeRules =
    [
        new("ordered-by-law", "条文未规定应当没收非法财物，或给予其他不能当场作出的处罚", "行政处罚法第五十一条", it =>
            it
                .Basis.GetTier()
                .Further.Where(each => each is { Order: Ordered.Shall, If: null })
                .SelectMany(each => each.Kinds)
                .FirstOrDefault(kind => kind is not (PenaltyKinds.Warning or PenaltyKinds.Confiscation))
                is { } ordered
                ? $"该档规定应当{ordered}，不能当场作出。请提请立案。"
                : null
        )
        {
            Field = "basisKey",
        },
        new("ordered-by-law", "条文规定应当警告的，一并警告", "", it =>
            !it.Warns && FindWarning(it.Basis) is { Order: Ordered.Shall, If: null }
                ? $"{CaseText.FormatArticle(it.Basis.PenaltyLaw)}规定应当给予警告，请一并勾选。"
                : null
        )
        {
            Field = "warning",
        },
        new("spot-range", "处罚的种类和数额在条文规定的范围内", "行政处罚法第五十一条", it => CheckWithinRange(it.Basis, it.Fine, it.Warns)) { Field = "fine" },
    ];

    /// <summary>Rules for a basis from the catalogue. The form accepts neither a reason for applying the old law nor a confiscation.</summary>
    public static readonly Rule<(AppliedBasis Basis, bool Warns)>[] CatalogueBasisRules =
    [
        ToSpotRule(BasisRules.OurPower),
        ToSpotRule(BasisRules.Assigned),
        ToSpotRule(BasisRules.TextApplies),
        ToSpotRule(BasisRules.FitsParty),
        BasisRules.NotOverLighter.For<(AppliedBasis Basis, bool Warns)>(it => it.Basis),
        ToSpotRule(BasisRules.NotNewerHeavier),
        new("spot-lighter", "没有较轻的新法", OldOrLighter.Rule, it =>
            it.Basis.Compared is ({ NeedsReason: true } or { OtherIsLighter: true }) and { } compared
                ? $"{compared.Said}请提请立案，比较新旧法后选定依据（{OldOrLighter.Rule}）。"
                : null
        )
        {
            Field = "basisKey",
        },
        new("old-law-narrower", "旧法处罚的行为不比新法少", OldOrLighter.Rule, it =>
            it.Basis.Compared?.Only is { } only ? $"行为时的条款只处罚“{only}”的情形，须先查明。请提请立案。" : null
        )
        {
            Field = "basisKey",
        },
        .. PenaltyRangeRules.Select(rule => rule.For<(AppliedBasis Basis, bool Warns)>(it => (it.Basis.Chosen, it.Basis.Fine, it.Warns))),
        new(
            "duty-later",
            BasisRules.DutyOfActDay.Condition,
            "",
            it => BasisRules.DutyOfActDay.CheckNow(it.Basis) is not null,
            "目录无法确定该行为违反的当时有效条款。请改选行为发生时的依据，或按“其他依据”自行填写条款。"
        )
        {
            Field = "basisKey",
        },
    ];

    /// <summary>No reviewer sees a penalty on the spot, so a typed 办法 or 规定 needs the decree that published it.</summary>
    public static readonly Rule<(string? UnprovenRule, string? Decree)> IsPublishedRule = new(
        "basis-not-law",
        "自填的依据是法律、法规或规章",
        "行政处罚法第十六条",
        it =>
            it.UnprovenRule is null || SourcesOfLaw.IsDecree(it.Decree)
                ? null
                : $"法规库未收录“{it.UnprovenRule}”，无法确认其为规章。请填写公布该规章的部令或省、市政府令的令号；其他规范性文件不能作为处罚的依据。"
    )
    {
        Field = "basis",
    };

    /// <summary>The subject is the tier that the facts fit best, if it is not the chosen one, and the fine.</summary>
    public static readonly Rule<(LawCandidate? Other, Money? Fine)> NoHigherFine = new(
        "higher-fine",
        "违法事实不符合罚款更高的另一条规定",
        HigherFine.Article,
        it =>
            it.Other?.Range(null) is { } range && range.Min > (it.Fine ?? Money.Zero)
                ? $"违法事实符合“{it.Other.Name}”，{it.Other.PenaltyLaw}规定的罚款不低于{range.Min}元，应当按罚款高的规定处罚。请改选依据，或提请立案。"
                : null
    )
    {
        Field = "basisKey",
    };

    /// <summary>A reason excuses a sure duplicate only where the file shows another place.</summary>
    public static readonly Rule<IReadOnlyList<SameAct>> NotFinedThere = new(
        "act-twice",
        "当事人没有因同一地点、同一时段的同一案由被罚款",
        HigherFine.Article,
        all =>
            all.FirstOrDefault(each => each is { Sure: true, AtSamePlace: true }) is { } other
                ? $"当事人同一地点、同一时段的该行为另有处理：{other.Said}，不能再当场罚款。如确为另一行为，请提请立案，由法制审核人员核对。"
                : null
    );

    /// <summary>Converts an on-the-spot penalty to the form in which the old and new laws are compared.</summary>
    public static ImposedPenalty ToImposed(Money? fine, bool warns) => new(fine ?? Money.Zero, warns ? [PenaltyKinds.Warning] : []);

    /// <summary>The warning that a tier provides for; null without one.</summary>
    public static FurtherPenalty? FindWarning(LawCandidate basis) => basis.GetTier().Further.FirstOrDefault(each => each.Kinds.Contains(PenaltyKinds.Warning));

    private static Rule<(AppliedBasis Basis, bool Warns)> ToSpotRule(Rule<AppliedBasis> rule) =>
        rule.For<(AppliedBasis Basis, bool Warns)>(it => it.Basis) with
        {
            Field = "basisKey",
        };

    private static string? CheckWithinRange(LawCandidate basis, Money? fineAmount, bool warns)
    {
        var (fine, range) = (basis.GetTier().Fine, basis.Range(null)!);
        var outside = fineAmount is { } amount ? fine is null || amount < range.Min || amount > range.Max : fine is { Order: Ordered.Shall } && range.Min > 0;
        return outside || (warns && FindWarning(basis) is null)
            ? $"{CaseText.FormatArticle(basis.PenaltyLaw)}未规定该处罚（{(fine is null ? "没有罚款" : $"罚款{fine.InWords()}")}）。"
                + "请核对；不能当场处罚的按普通程序办理（行政处罚法第五十一条）。"
            : null;
    }
}
