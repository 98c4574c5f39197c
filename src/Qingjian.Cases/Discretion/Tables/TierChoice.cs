using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.ResponsiblePersons;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Discretion.Tables;

/// <summary>One tier of one law in the catalogue, to which a table can be bound.</summary>
internal sealed class TierChoice(LawCandidate basis)
{
    private readonly Lazy<List<Citation>> penalty = new(() => ParseCitations(basis.PenaltyLaw)),
        duty = new(() => ParseCitations(basis.ViolatedLaw));

    public LawCandidate Basis => basis;

    public string Key { get; } = KeyOf(basis);

    /// <summary>The tier in words: cause, item, article, condition and range.</summary>
    public string Said =>
        $"{basis.Name}{(basis.ItemName is { } item ? $"（{item}）" : "")}：{basis.PenaltyLaw}"
        + $"{(basis.Responsible is null ? "" : "，对责任人员")}{(basis.DescribeCondition() is { } condition ? $"，{condition}" : "")}，{Fine?.InWords() ?? "不罚款"}";

    private StatutoryFine? Fine => basis.GetTier().Fine;

    /// <summary>The key of a basis, marked where it is the fine on responsible persons.</summary>
    public static string KeyOf(LawCandidate basis) => basis.Responsible is null ? basis.Key : $"{basis.Key}@persons";

    /// <summary>Every tier of every law that the catalogue has for a division.</summary>
    public static List<TierChoice> All(Rulebook book, DateOnly today, string division)
    {
        var firms = book.Causes(today).ForDivision(division).All.SelectMany(row => row.Basis.Tiers.Select(tier => LawCandidate.Of(row, tier, today))).ToList();
        return [.. firms.Concat(PersonsLaw.ToPersonBases(firms)).Select(each => new TierChoice(each))];
    }

    /// <summary>Finds the tiers whose penalty article a sheet cites and whose range it was written for. If one article punishes several acts, the cited duty
    /// selects among them.</summary>
    public static List<TierChoice> MatchSheet(List<TierChoice> all, DiscretionTable table, IReadOnlyList<Citation> penalty, IReadOnlyList<Citation> duty)
    {
        var persons = table.WrittenFor?.OfPersons == true;
        var found = all.FindAll(tier =>
            (persons ? tier.IsForPersons() : tier.Basis.Responsible is null) && tier.HasPenaltyIn(penalty) && tier.AcceptsTable(table)
        );
        var dutyRows = found.Where(tier => HasOverlap(tier.duty.Value, duty)).Select(tier => tier.Basis.Row()).ToHashSet();
        return dutyRows.Count == 0 ? found : found.FindAll(tier => dutyRows.Contains(tier.Basis.Row()));
    }

    /// <summary>Finds the tiers of the acts that breach a duty, except aggravated tiers that accompany an ordinary tier.</summary>
    public static List<TierChoice> MatchDuty(List<TierChoice> all, IReadOnlyList<Citation> duty) =>
        all.FindAll(tier => tier.Basis.Responsible is null && (tier.Basis.Tier?.Id is null || tier.Basis.Tier.If is null) && HasOverlap(tier.duty.Value, duty));

    /// <summary>Whether the tier's penalty article is among the cited articles.</summary>
    public bool HasPenaltyIn(IReadOnlyList<Citation> cited) => HasOverlap(penalty.Value, cited);

    /// <summary>Whether the amounts of a table are those of this tier. A fixed amount at the lower end belongs to the tier below, and
    /// one at the upper end with which the table begins belongs to the tier above.</summary>
    public bool AcceptsTable(DiscretionTable table)
    {
        if (Fine is not { } fine)
            return false;
        var figures =
            fine.BaseName() is null ? "元"
            : fine.Basis.StartsWith("percent", StringComparison.Ordinal) ? "%"
            : "倍";
        if (table.WrittenFor is not { Figures: not null } writtenFor)
            return true;
        var bands = table.Factors.SelectMany(factor => factor.Options).Select(option => option.Band).OfType<FineBand>().ToList();
        if (fine.Min != fine.Max && bands.TrueForAll(band => band.Least >= fine.Max) && bands.Exists(band => band.Most > fine.Max))
            return false;
        return writtenFor.Figures == figures
            && (writtenFor.Most is { } max ? max == fine.Max : bands.Exists(band => band.IsWithin(fine) && (band.Most != fine.Min || fine.Min == fine.Max)));
    }

    private bool IsForPersons() => basis.Responsible is not null || (basis.GetTier().Parties.Count > 0 && basis.GetTier().Fits(PartyForm.NaturalPerson));

    private static List<Citation> ParseCitations(string text) =>
        [.. (Citation.Parse(text) ?? []).Select(place => place with { Law = StatuteNames.ToShortName(place.Law) })];

    // Both lists may cite the paragraph that sets the amount as well as their own item, so the items decide if both lists have any.
    private static bool HasOverlap(List<Citation> ours, IReadOnlyList<Citation> theirs) =>
        ours.GroupBy(place => (place.Law, place.Article))
            .Any(mine =>
            {
                var others = theirs.Where(place => (place.Law, place.Article) == mine.Key).ToList();
                var compareItems = mine.Any(place => place.Item is not null) && others.Exists(place => place.Item is not null);
                return mine.Any(one =>
                    others.Exists(other =>
                        (one.Paragraph is null || other.Paragraph is null || one.Paragraph == other.Paragraph)
                        && (!compareItems || (one.Item is not null && one.Item == other.Item))
                    )
                );
            });
}
