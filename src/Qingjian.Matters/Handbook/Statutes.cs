using Qingjian.Judgement.Causes;

namespace Qingjian.Matters.Handbook;

/// <summary>The words of the law: the excerpts that come with the program and the texts that the bureau loaded, by name and day.</summary>
internal sealed class Statutes
{
    private readonly IReadOnlyList<Statute> shipped;
    private volatile Lazy<List<Statute>> versions;

    public Statutes(IEnumerable<Statute> shipped)
    {
        this.shipped = [.. shipped];
        versions = new(() => Together(this.shipped));
    }

    /// <summary>Every version of every law, those without a last day first. The list is replaced as a whole and never changed.</summary>
    public IReadOnlyList<Statute> All => versions.Value;

    /// <summary>Replaces the loaded texts; a later text overrides an earlier one. The texts are read on first use.</summary>
    public void Take(IEnumerable<Statute> loaded) => versions = new(() => Together(shipped.Concat(loaded)));

    /// <summary>The name by which the catalogue cites the law that has this title or goes by this name.</summary>
    public string NameOf(string law)
    {
        var name = StatuteNames.Of(law);
        return All.Any(text => text.Id == name)
            ? name
            : All.FirstOrDefault(text => text.Names.Contains(name) || StatuteNames.Of(text.Title) == name)?.Id ?? name;
    }

    /// <summary>中华人民共和国水污染防治法 for 水污染防治法, without brackets; also for a law that is not loaded.</summary>
    public string TitleOf(string law) => Versions(law).LastOrDefault()?.Title ?? StatuteNames.TitleOf(law);

    /// <summary>The versions of a law, the oldest first.</summary>
    public IEnumerable<Statute> Versions(string law)
    {
        var name = NameOf(law);
        return All.Where(text => text.Id == name).OrderBy(text => text.InForceFrom);
    }

    /// <summary>Finds the version in force on a day; null if no loaded version is.</summary>
    public Statute? On(string law, DateOnly day) => Versions(law).LastOrDefault(text => text.HoldsOn(day));

    /// <summary>Reads the cited passage as worded on a day; null if it is not loaded or the article has no such part. A basis may be applied to an act outside
    /// its own days (从旧兼从轻), so take the day from <see cref="DayFor"/>.</summary>
    public Passage? Read(Citation place, DateOnly day) =>
        On(place.Law, day) is { } text && text.Article(place.Article) is { } article ? Passage.Of(place, text, article) : null;

    /// <summary>The day whose wording a basis refers to: the day of the act, or the nearest day on which the basis is in force.</summary>
    public static DateOnly DayFor(DateOnly actDay, DateOnly? first, DateOnly? last) =>
        first is { } begin && actDay < begin ? begin
        : last is { } end && actDay > end ? end
        : actDay;

    /// <summary>Compares each citation and each amount of a cause with the texts.</summary>
    /// <param name="entry">The cause.</param>
    /// <param name="today">A basis that has not ended is compared with the wording of this day.</param>
    public IReadOnlyList<CheckedCitation> Check(CauseEntry entry, DateOnly today) => new CauseCheck(this, today).Of(entry);

    // Texts of one law with the same first day form one version: a whole text replaces the earlier content, and single articles are merged into it.
    private static List<Statute> Together(IEnumerable<Statute> texts) =>
        [
            .. texts
                .GroupBy(text => text.Id)
                .SelectMany(law =>
                {
                    List<string> names = [.. law.SelectMany(text => text.Names).Distinct()];
                    var days = law.GroupBy(text => text.InForceFrom, (_, same) => same.Aggregate(Over)).OrderBy(text => text.InForceFrom).ToList();
                    return days.Select(
                        (text, at) =>
                            text with
                            {
                                Names = names,
                                InForceUntil = new[] { text.InForceUntil, days.ElementAtOrDefault(at + 1)?.InForceFrom.AddDays(-1) }.Min(),
                            }
                    );
                })
                .OrderBy(text => text.InForceUntil)
                .ThenByDescending(text => text.InForceFrom),
        ];

    private static Statute Over(Statute under, Statute over) =>
        over.Whole
            ? over with
            {
                RepealedBy = over.InForceUntil == under.InForceUntil ? under.RepealedBy : null,
            }
            : under with
            {
                InForceUntil = over.InForceUntil ?? under.InForceUntil,
                Origin = $"{under.Origin}；{over.Origin}",
                Articles = StatuteArticle.Merged(under.Articles, over.Articles),
            };
}
