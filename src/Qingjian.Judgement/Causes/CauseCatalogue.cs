using System.Collections.Concurrent;
using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Causes;

/// <summary>The catalogue of causes that the law files in force on a day make together.</summary>
public sealed class CauseCatalogue
{
    private readonly ILookup<string, Cause> byCode;
    private readonly ILookup<string, Cause> followers;
    private readonly Lazy<CauseSearch> search;
    private readonly Dictionary<string, CauseEntry> shipped = new(StringComparer.Ordinal);
    private readonly List<Cause> local;
    private readonly ConcurrentDictionary<string, CauseCatalogue> areas = new(StringComparer.Ordinal);

    // Shipped revisions are applied to the shipped causes. A cause in the bureau's own file replaces the shipped one; an addition is applied on top of the
    // shipped one.
    internal CauseCatalogue(IEnumerable<CauseFile> files)
    {
        var ordered = files
            .OrderBy(file => !file.Shipped)
            .ThenBy(file => file.Shipped && file.Entries.Count == 0)
            .ThenBy(file => file.Rule.Path, StringComparer.Ordinal)
            .ToList();
        var rows = new Dictionary<string, List<Cause>>(StringComparer.Ordinal);
        var origins = new Dictionary<CauseBasis, Rule>(ReferenceEqualityComparer.Instance);
        foreach (var file in ordered)
        {
            var added = file.Additions.Where(each => shipped.ContainsKey(each.Code)).Select(each => each.On(shipped[each.Code]));
            foreach (var entry in file.Entries.Concat(added))
            {
                foreach (var basis in entry.Bases)
                    origins.TryAdd(basis, file.Rule);
                rows[entry.Code] = [.. entry.Bases.Select(basis => new Cause(entry, basis, origins[basis]))];
                if (file.Shipped)
                    shipped[entry.Code] = entry;
            }
        }
        var listed = ordered.SelectMany(file => file.Predecessors).ToLookup(each => each.Row, StringComparer.Ordinal);
        var own = rows.Values.SelectMany(each => each).Where(row => row.ValidTo is not null && IsOwn(row)).ToList();
        var assigned = ordered.SelectMany(file => file.Assigned).ToHashSet(StringComparer.Ordinal);
        All =
        [
            .. from row in rows.OrderBy(each => each.Key, StringComparer.Ordinal).SelectMany(each => each.Value)
            select Paired(row, listed[row.Key], own) with
            {
                NeedsAssignment = assigned.Contains(row.Key),
            },
        ];
        Reviews = ordered.SelectMany(file => file.Reviews).ToLookup(each => each.Row, StringComparer.Ordinal);
        LeftOut = [.. ordered.SelectMany(file => file.LeftOut)];
        (byCode, followers, search, local) = Indexes(All);
    }

    private CauseCatalogue(CauseCatalogue whole, IEnumerable<Cause> rows)
    {
        (All, LeftOut, Reviews, shipped) = (rows.ToList(), whole.LeftOut, whole.Reviews, whole.shipped);
        (byCode, followers, search, local) = Indexes(All);
    }

    // Whether the bureau wrote the row or changed its successor. The shipped predecessor lists cannot know such an ended row.
    private bool IsOwn(Cause row) =>
        Shipped(row.Code)?.Bases.FirstOrDefault(each => each.Key() == row.Basis.Key()) is not { } basis || basis.Successor != row.Basis.Successor;

    private static Cause Paired(Cause row, IEnumerable<Predecessors> listed, List<Cause> own)
    {
        var added = own.Where(old => old.ValidTo < row.ValidFrom && LeadsTo(old, row)).Select(old => new Predecessor(old.Key)).ToList();
        return row with { Predecessors = [.. listed.Select(each => added.Count == 0 ? each : each with { Rows = [.. each.Rows, .. added] })] };

        static bool LeadsTo(Cause old, Cause next) =>
            (old.Basis.Successor?.Split('/') ?? [old.Code]) is var named
            && named[0] == next.Code
            && (next.Item is null || next.Item == (named.ElementAtOrDefault(1) ?? old.Item));
    }

    private static (ILookup<string, Cause>, ILookup<string, Cause>, Lazy<CauseSearch>, List<Cause>) Indexes(IReadOnlyList<Cause> rows) =>
        (
            rows.ToLookup(row => row.Code, StringComparer.Ordinal),
            rows.SelectMany(Named, (row, older) => (row, older)).ToLookup(each => each.older, each => each.row, StringComparer.Ordinal),
            new Lazy<CauseSearch>(() => new(rows)),
            [.. rows.Where(row => row.Basis.Area is not null)]
        );

    /// <summary>The catalogue without the local regulations of other places.</summary>
    /// <param name="division">As <see cref="Cause.HoldsIn"/> takes it.</param>
    public CauseCatalogue In(string division) =>
        local.FindAll(row => !row.HoldsIn(division)) is [_, ..] foreign
            ? areas.GetOrAdd(string.Join(' ', foreign.Select(row => row.Key)), _ => new(this, All.Where(row => row.HoldsIn(division))))
            : this;

    /// <summary>The effective entry of a cause, or null.</summary>
    public CauseEntry? Entry(string code) => Of(code).FirstOrDefault()?.Entry;

    /// <summary>One cause as the program ships it, or null.</summary>
    public CauseEntry? Shipped(string code) => shipped.GetValueOrDefault(code);

    /// <summary>Every row of every regime, by code.</summary>
    public IReadOnlyList<Cause> All { get; }

    /// <summary>Fining articles that are in no cause, and why.</summary>
    public IReadOnlyList<LeftOutArticle> LeftOut { get; }

    /// <summary>When a row needs legal review, by its key.</summary>
    public ILookup<string, ReviewGround> Reviews { get; }

    /// <summary>The rows of one cause.</summary>
    public IEnumerable<Cause> Of(string code) => byCode[code];

    /// <summary>The rows that apply to an act of this day.</summary>
    public IReadOnlyList<Cause> For(DateOnly actDay) => All.Where(cause => cause.HoldsOn(actDay)).ToArray();

    /// <summary>The candidate bases for a decision (从旧兼从轻, 处罚法 art 37): the rows of the day of the act, and those that came into force
    /// since and hold on the day of the decision, under the same code or the one that took its place. An act that outlasted its cause has those of
    /// the successor. <see cref="ChoiceOfLaw"/> says which applies.</summary>
    public IReadOnlyList<Cause> Candidates(string code, DateOnly actDay, DateOnly decisionDay)
    {
        var own = Of(code).Where(cause => cause.HoldsOn(actDay)).ToList();
        var successors = (own.Count > 0 ? own : Of(code).Where(cause => cause.ValidTo < actDay))
            .Where(cause => cause.SuccessorCode is not null)
            .SelectMany(cause =>
                Of(cause.SuccessorCode!).Where(next => cause.Basis.Successor == next.Code || cause.Basis.Successor == $"{next.Code}/{next.Item}")
            );
        List<Cause> rows =
        [
            .. Of(code)
                .Concat(successors.DistinctBy(cause => cause.Key))
                .Where(cause => (cause.HoldsOn(actDay) && (cause.Code == code || own.Count == 0)) || IsNewer(cause)),
        ];
        // The other half of an old and new pair may be under another code. A row with a successor of its own is not offered the special articles of other
        // causes.
        var earlier = rows.Where(cause => cause.Code == code && IsNewer(cause)).SelectMany(Named).Distinct();
        var paired = earlier
            .SelectMany(key => Of(key.Split('/')[0]).Where(cause => cause.Key == key && cause.HoldsOn(actDay)))
            .Concat(own.Where(cause => !rows.Exists(next => Named(next).Contains(cause.Key))).SelectMany(cause => followers[cause.Key]).Where(IsNewer));
        return [.. rows.Concat(paired).DistinctBy(cause => cause.Key)];

        bool IsNewer(Cause cause) => cause.ValidFrom > actDay && cause.HoldsOn(decisionDay);
    }

    /// <summary>Every tier of the <see cref="Candidates"/>, for <see cref="ChoiceOfLaw"/>.</summary>
    public IReadOnlyList<Provision> Provisions(string code, DateOnly actDay, DateOnly decisionDay) =>
        [.. Candidates(code, actDay, decisionDay).SelectMany(row => row.Basis.Tiers.Select(tier => Provision.Of(row, tier)))];

    private static IEnumerable<string> Named(Cause row) => row.Predecessors.SelectMany(each => each.Rows).Select(each => each.WholeRow()).Distinct();

    /// <summary>The rows that some words or a text of facts point to: one for each act, the likeliest first. A person chooses.</summary>
    /// <param name="text">Chinese, as an officer or a verdict words it; or a code, or an article.</param>
    /// <param name="element">The value water excludes air causes, and air excludes water causes; any other value excludes none.</param>
    /// <param name="actDay">Day of the act.</param>
    public IReadOnlyList<CauseHit> Search(string text, string element, DateOnly actDay) =>
        search.Value.Find(
            text,
            row => row.HoldsOn(actDay) && (row.Element is not ("water" or "air") || element is not ("water" or "air") || row.Element == element),
            row => row.ValidFrom > actDay && row.Regime != "code"
        );

    /// <summary>The codes of <see cref="Search"/>.</summary>
    public IReadOnlyList<string> Suggest(string facts, string element, DateOnly actDay) =>
        [.. Search(facts, element, actDay).Select(hit => hit.Row.Code).Distinct()];
}
