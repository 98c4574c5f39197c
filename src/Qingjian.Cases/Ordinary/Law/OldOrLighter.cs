namespace Qingjian.Cases.Ordinary;

/// <summary>How a chosen basis stands to the law on the other side of a change: an old one to the new law, a new one to the old.</summary>
/// <param name="Options">The tiers of the other law that may answer to it, as far as their conditions hold.</param>
/// <param name="Said">The result in a sentence.</param>
internal sealed record LawComparison(IReadOnlyList<LawCandidate> Options, string Said)
{
    /// <summary>The one that it is held against: as the officer said, else that of the same item with the highest fine.</summary>
    public LawCandidate? Other { get; init; }

    /// <summary>The options differ in their ranges, and nobody has said which holds.</summary>
    public bool Undecided { get; init; }

    /// <summary>The other law is lighter, or no longer punishes the act.</summary>
    public bool OtherIsLighter { get; init; }

    /// <summary>The chosen range is lower at one end and higher at neither.</summary>
    internal bool ChosenIsLighter { get; init; }

    /// <summary>The old law was chosen all the same, or although the new one ends lower: the decision has to say why.</summary>
    public bool NeedsReason { get; init; }

    /// <summary>The other law's highest fine in yuan, where that is below the chosen one's; nought where it does not fine.</summary>
    public decimal? Ceiling { get; init; }

    /// <summary>Conditions that would bring further tiers of the other law among the options.</summary>
    public IReadOnlyList<Aggravation> Conditions { get; init; } = [];

    /// <summary>Why a fine is more than the lighter law allows, or null.</summary>
    public string? Exceeded(Money? fine) =>
        fine?.Yuan > Ceiling
            ? (Ceiling == 0 ? Said : $"罚款{fine}元高于较轻的{Other!.PenaltyLaw}所允许的数额。它规定的最高额 {Ceiling:#,0.##} 元。")
                + $"新旧法不同的，罚款不得重于较轻的一方（{OldOrLighter.Rule}）。请在调查阶段改选较轻的依据，或者在其幅度内重新裁量。"
            : null;
}

/// <summary>从旧兼从轻 (处罚法 art 37, 法典 art 1057): the law of the day of the act, unless the law of the day of the decision is lighter. Like is compared
/// with like: the same act, the same kind of party, the same aggravation. The ranges are compared; what else the laws provide is weighed by a person.</summary>
internal static class OldOrLighter
{
    public const string Rule = "行政处罚法第37条、生态环境法典第1057条";

    /// <summary>What a person should know where candidates differ by time, or null.</summary>
    public static string? Note(IReadOnlyList<LawCandidate> candidates, DateOnly actDay, DateOnly today)
    {
        var principle =
            $"行为终了于{BeijingTime.InChinese(actDay)}，原则上适用当时的法律；作出决定时法律已修改的，新法处罚较轻或者不认为是违法的适用新法（{Rule}）。";
        if (candidates.Any(c => c.InForceOnActDay) && candidates.Any(c => !c.InForceOnActDay))
            return principle;
        return candidates.FirstOrDefault(c => c.InForceOnActDay && c.ValidTo < today) is { } ended ? principle + Gone(ended) : null;
    }

    /// <summary>What a person should know of an act that began under one law and ended under the next, or null.</summary>
    public static string? Lasting(IReadOnlyList<LawCandidate> candidates, DateOnly actFrom) =>
        candidates.FirstOrDefault(c => c.InForceOnActDay && c.ValidFrom > actFrom) is { ValidFrom: { } since } newer
            ? $"违法行为始于{BeijingTime.InChinese(actFrom)}，持续到{newer.PenaltyLaw}施行（{BeijingTime.InChinese(since)}）以后，按行为终了时的法律列出候选；这是执法实践的做法，请对照本省规定。"
            : null;

    /// <summary>Holds a choice against the other law; null where the law has not changed since the act.</summary>
    /// <param name="basis">The choice.</param>
    /// <param name="candidates">Those of the day of the decision.</param>
    /// <param name="party">Whom it is against.</param>
    /// <param name="defied">An order to rectify was not obeyed.</param>
    /// <param name="today">Beijing day of the decision.</param>
    public static LawComparison? Compare(LawChoice basis, IReadOnlyList<LawCandidate> candidates, Party party, bool defied, DateOnly today)
    {
        if (candidates.FirstOrDefault(c => c.Key == basis.Chosen.Key) is not { } chosen)
            return null;
        var (old, answering) = (chosen.InForceOnActDay, Answering(chosen, candidates));
        var (mine, its) = old ? ("旧法", "新法") : ("新法", "旧法");
        if (answering.Count == 0 && !old)
            return new([], "行为时的法律对这一行为、这一类当事人没有规定处罚。") { OtherIsLighter = true };
        if (answering.Count == 0)
            return chosen.ValidTo < today ? new([], Gone(chosen)) { OtherIsLighter = true, NeedsReason = true } : null;
        var fitting = answering.FindAll(c => c.Fits(party));
        if (fitting.Count == 0)
            return new([], $"{its}的{answering[0].PenaltyLaw}不处罚这一类当事人，请核对是否还能处罚。") { OtherIsLighter = true, NeedsReason = old };

        bool Holds(LawCandidate c) => c.Terms().If is not { } condition || condition == chosen.Terms().If || basis.Holds(condition, defied);
        List<Aggravation> conditions = [.. fitting.Select(c => c.Terms().If).OfType<Aggravation>().Distinct()];
        var held = fitting.FindAll(Holds);
        // An aggravated tier that holds takes the place of the ordinary one beside it.
        var options = held.FindAll(c =>
            c.Terms().If is not null
            || !held.Exists(up => up.Terms().If is not null && up.Row() == c.Row() && up.Terms().Parties.SequenceEqual(c.Terms().Parties))
        );
        if (options.Count == 0)
            return new([], $"{its}的{fitting[0].PenaltyLaw}只在“{fitting[0].Condition()}”时罚款，本案没有认定这一情形。")
            {
                Other = fitting[0],
                OtherIsLighter = true,
                NeedsReason = old,
                Ceiling = 0,
                Conditions = conditions,
            };

        // Until somebody says which holds, the general article stands for the act, and not those on its special kinds.
        var named = options.FindAll(c => c.Key == basis.Compared);
        var pool =
            named.Count > 0 ? named
            : options.FindAll(c => c.Item == chosen.Item) is [_, ..] alike ? alike
            : options;
        var counts = basis.Chosen.Counts() ?? pool.Select(c => c.Counts()).OfType<string>().FirstOrDefault();
        FineRange? Range(LawCandidate c) =>
            c.Terms().Fine is null ? new FineRange(0, 0)
            : c.Counts() is null ? c.Range(null)
            : c.Counts() == counts && (basis.Counted is not null || basis.Chosen.Counts() == counts) ? c.Range(basis.Counted)
            : null;

        var other = pool.MaxBy(c => (Range(c)?.Max ?? decimal.MaxValue, Range(c)?.Min))!;
        var result = new LawComparison(options, "")
        {
            Other = other,
            Conditions = conditions,
            Undecided = named.Count == 0 && options.Select(c => (c.Counts(), c.FineMin, c.FineMax)).Distinct().Count() > 1,
        };
        if (Range(basis.Chosen) is not { } own || Range(other) is not { } theirs)
            return result with
            {
                Said = basis.Counted is null ? $"新旧法的罚款基数不同，请填写{counts}，换算后再比较。" : "新旧法的罚款基数不同，无法换算，请自行比较轻重。",
            };
        var lighter = pool.TrueForAll(c => Range(c)!.LighterThan(own));
        // A fine for each unit has no highest amount while the number is not known.
        var ceiling = theirs.Max < (own.Max ?? decimal.MaxValue) && (other.Counts() is null || basis.Counted is not null) ? theirs.Max : null;
        return result with
        {
            OtherIsLighter = lighter,
            ChosenIsLighter = own.LighterThan(theirs),
            NeedsReason = old && (lighter || ceiling is not null),
            Ceiling = ceiling,
            Said =
                ceiling == 0 ? $"{its}的{other.PenaltyLaw}对这一情形不罚款。"
                : lighter ? $"{its}的罚款幅度较轻，{(old ? "原则上应当适用新法" : "应当适用行为时的法律")}。"
                : own == theirs ? "新旧法的罚款幅度相同，请比较其他处罚和对责任人的罚款；新法不更轻的，适用行为时的法律。"
                : own.LighterThan(theirs) ? $"所选{mine}的罚款幅度较轻，请连同其他处罚和对责任人的罚款一并比较。"
                : "新旧法的罚款幅度互有高低，请按本案应处的数额比较。",
        };
    }

    /// <summary>The tiers of the other law that punish the same act as a candidate, whatever their conditions and parties.</summary>
    public static List<LawCandidate> Answering(LawCandidate one, IReadOnlyList<LawCandidate> candidates)
    {
        var (old, newer) = (candidates.Where(c => c.InForceOnActDay).ToList(), candidates.Where(c => !c.InForceOnActDay).ToList());
        var rows = one.InForceOnActDay ? Following(one, newer) : old.FindAll(c => Following(c, newer).Exists(next => next.Row() == one.Row()));
        if (rows.Count == 0 && !one.InForceOnActDay)
            rows = old;
        // What one law has as an item the other may have as a tier, under the same name.
        var named = rows.FindAll(c => c.Tier?.Id is { } id ? id == one.Tier?.Id || id == one.Item : c.Item is not null && c.Item == one.Tier?.Id);
        var side = one.InForceOnActDay ? old : newer;
        var tiers = side.Where(c => c.Row() == one.Row()).Select(c => c.Tier?.Id).OfType<string>().ToHashSet();
        var taken = tiers.Union(side.Where(c => c.Regime == one.Regime).Select(c => c.Item).OfType<string>()).ToHashSet();
        var rest = rows.FindAll(c => c.Tier?.Id is { } id ? !taken.Contains(id) : c.Item is null || !tiers.Contains(c.Item));
        return named.Count == 0 ? rest : [.. named.Union(rest.Where(c => c.Tier is { Id: not null, If: not null }))];
    }

    // The newer rows that took the place of one that has ended.
    private static List<LawCandidate> Following(LawCandidate ended, List<LawCandidate> newer)
    {
        if (ended.ValidTo is null || ended.Successor == CauseBasis.NoSuccessor)
            return [];
        var named = ended.Successor?.Split('/') ?? [ended.Code];
        var (rows, item) = (newer.FindAll(c => c.Code == named[0]), named.ElementAtOrDefault(1) ?? ended.Item);
        return rows.FindAll(c => c.Item == item) is [_, ..] same ? same
            : rows.FindAll(c => c.Item is null) is [_, ..] general ? general
            : rows;
    }

    private static string Gone(LawCandidate ended) => $"{ended.PenaltyLaw}已不再适用，目录中没有接替它的罚则：这一行为可能已经不再处罚，请先请法制机构核对。";
}
