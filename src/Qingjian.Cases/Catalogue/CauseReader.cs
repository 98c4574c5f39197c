using Qingjian.Judgement.Causes;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Catalogue;

/// <summary>Everything that the page shows about a cause as it is currently filled in.</summary>
/// <param name="Checks">Each citation and amount, compared with the legal text.</param>
/// <param name="Changes">The changes from the previous version.</param>
/// <param name="Bases">In the order of the cause.</param>
internal sealed record CauseReading(
    IReadOnlyList<CauseFault> Faults,
    IReadOnlyList<CheckedCitation> Checks,
    IReadOnlyList<CauseChange> Changes,
    IReadOnlyList<BasisReading> Bases
);

/// <param name="Law">Short name of the law of its penalty.</param>
/// <param name="Day">The day whose wording of the law the basis refers to.</param>
/// <param name="Area">Name of the area of a local regulation.</param>
internal sealed record BasisReading(string Law, DateOnly Day, string? Area, IReadOnlyList<TierReading> Tiers)
{
    /// <summary>The articles that punished the act before this basis, or why there are none; null if nobody has listed them.</summary>
    public string? Before { get; init; }

    /// <inheritdoc cref="Cause.NeedsAssignment"/>
    public bool NeedsAssignment { get; init; }
}

/// <param name="Duty">The tier's duty, or that of the basis if the tier has none.</param>
/// <param name="Penalty">The tier's penalty article, or that of the basis if the tier has none.</param>
/// <param name="Fine">Its range in words.</param>
/// <param name="Persons">The range for the responsible persons in words.</param>
/// <param name="Lit">The clauses of the article that state the tier's fine, for highlighting.</param>
/// <param name="PersonsLit">The clauses that state the fine on the responsible persons.</param>
/// <param name="Compared">How the tier's range compares with that of the previous law; null if there is none.</param>
internal sealed record TierReading(
    string? Duty,
    string Penalty,
    string? Fine,
    string? Persons,
    IReadOnlyList<string> Lit,
    IReadOnlyList<string> PersonsLit,
    string? Compared
);

/// <summary>Checks a cause against the catalogue's rules, the legal texts and an earlier version.</summary>
internal sealed class CauseReader(MattersDb db, Rulebook book, Statutes statutes, IDivisions divisions, IHomeBureau home)
{
    public CauseEntry Tidy(CauseEntry typed) => new CauseTidying(statutes).Tidy(typed);

    public async Task<List<CauseFault>> ListFaults(CauseEntry entry, CancellationToken ct)
    {
        var homeDivision = await home.Division(ct) ?? "";
        return new CauseFaults(book.Causes(db.Today), area =>
            area.Length == 6 && divisions.Find(area) is not null && AreasOverlap(area, homeDivision)
        ).ListFaults(entry);

        static bool AreasOverlap(string one, string other) =>
            one.StartsWith(DivisionScope.Prefix(other), StringComparison.Ordinal) || other.StartsWith(DivisionScope.Prefix(one), StringComparison.Ordinal);
    }

    public IReadOnlyList<CheckedCitation> CheckCitations(CauseEntry entry) => statutes.Check(entry, db.Today);

    /// <param name="entry">The cause, already tidied.</param>
    /// <param name="version">The draft or version that the entry belongs to; null for the cause currently in force.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<CauseReading> BuildReading(CauseEntry entry, CauseDraft? version, CancellationToken ct)
    {
        var changes = version is null ? [] : CauseChanges.Compare(CauseVersions.Read(version.BeforeText), entry, divisions.NameOf);
        if (version?.IsOpen() == true && CauseVersions.Read(version.ReturnedText) is { } returnedEntry)
        {
            var changedSinceReturn = CauseChanges.Compare(returnedEntry, entry).Select(change => (change.Where, change.What)).ToHashSet();
            changes = changes.ConvertAll(change => change with { Fresh = changedSinceReturn.Contains((change.Where, change.What)) });
        }
        var faults = version?.IsOpen() == true ? await ListFaults(entry, ct) : [];
        return new(faults, CheckCitations(entry), changes, [.. entry.Bases.Select(basis => ReadBasis(entry, basis))]);
    }

    private BasisReading ReadBasis(CauseEntry entry, CauseBasis basis)
    {
        var day = Statutes.DayFor(db.Today, basis.From, basis.Until);
        return new(CauseChanges.LawOf(basis), day, basis.Area is { } area ? divisions.NameOf(area) : null, [.. basis.Tiers.Select(ReadTier)])
        {
            Before = DescribePredecessors(Row(entry, basis)),
            NeedsAssignment = Row(entry, basis).NeedsAssignment,
        };

        TierReading ReadTier(FineTier tier) =>
            new(
                tier.Duty ?? basis.Duty,
                tier.Penalty ?? basis.Penalty,
                tier.Fine?.InWords(),
                tier.Persons?.InWords(),
                FindFineClauses(tier.Penalty ?? basis.Penalty, tier.Fine, day),
                FindFineClauses(tier.Persons?.Penalty ?? tier.Penalty ?? basis.Penalty, tier.Persons, day),
                CompareWithOldLaw(entry, basis, tier)
            );
    }

    private List<string> FindFineClauses(string cited, StatutoryFine? fine, DateOnly day) =>
        [
            .. (Citation.Parse(cited) ?? [])
                .SelectMany(place => statutes.Read(place, day)?.Lines ?? [])
                .SelectMany(line => line.Split('，', '；', '。', '：'))
                .Where(clause => WrittenAmount.FindAll(clause).Exists(each => each.To == fine?.Max && (each.From ?? fine.Min) == fine.Min))
                .Take(1),
        ];

    private Cause Row(CauseEntry entry, CauseBasis basis) =>
        book.Causes(db.Today).ListRows(entry.Code).FirstOrDefault(row => row.Basis.Key() == basis.Key()) is { } listed
            ? listed with
            {
                Entry = entry,
                Basis = basis,
            }
            : new(entry, basis, book.Rules[0]);

    private string? DescribePredecessors(Cause row)
    {
        if (row.PredecessorsOf(row.Basis.Tiers.Count > 0 ? row.Basis.Tiers[0] : new()) is not { } listed)
            return null;
        var catalogue = book.Causes(db.Today);
        var named =
            from each in listed.Rows
            from old in catalogue.ListRows(each.Row.Split('/')[0])
            where old.Key == each.GetRowKey()
            select $"{old.PenaltyArticle}{(each.Only is null ? "" : $"（只限：{each.Only}）")}";
        return listed.Rows.Count > 0 ? string.Join('；', named.Distinct()) : $"案由库中没有，施行以前的行为不能据此处罚。{listed.Why}";
    }

    // Compares only the ranges. An actual case also weighs its facts and the further penalties.
    private string? CompareWithOldLaw(CauseEntry entry, CauseBasis basis, FineTier tier)
    {
        if (basis.From is not { Year: > 1 } first || ToYuanRange(tier) is not { } range)
            return null;
        var dayBefore = first.AddDays(-1);
        var provisions = entry
            .Bases.Where(each => each.From == first || (!(each.From > dayBefore) && !(each.Until < dayBefore)))
            .SelectMany(each => each.Tiers.Select(step => Provision.Of(Row(entry, each), step)))
            .Concat(
                book.Causes(db.Today).Provisions(entry.Code, dayBefore, first).Where(each => !each.Row.StartsWith($"{entry.Code}/", StringComparison.Ordinal))
            )
            .ToList();
        var oldTiers = Provision
            .Of(Row(entry, basis), tier)
            .FindCounterparts(provisions, dayBefore)
            .Select(each => each.Tier)
            .Where(each => (each.If is null || each.If == tier.If) && (tier.Parties.Count == 0 || tier.Parties.Any(each.Fits)))
            .ToList();
        var ranges = (oldTiers.Exists(each => each.If == tier.If) ? oldTiers.FindAll(each => each.If == tier.If) : oldTiers).ConvertAll(ToYuanRange);
        return ranges.Count == 0 ? null
            : ranges.TrueForAll(each => each == range) ? "幅度相同"
            : ranges.TrueForAll(each => each is not null && range.IsLighterThan(each)) ? "新法较轻"
            : ranges.TrueForAll(each => each?.IsLighterThan(range) == true) ? "新法较重"
            : "须个案比较";

        static FineRange? ToYuanRange(FineTier each) => each.Fine is { Basis: "yuan", Max: not null } fine ? fine.CalculateRange(null) : null;
    }
}
