using Qingjian.Platform.Core.Overview;
using Qingjian.Staff.Careers;

namespace Qingjian.Staff.Agencies;

/// <summary>机构编制: the tree of agencies, each with its authorised posts compared with its actual staff.</summary>
internal static class ReadAgencies
{
    /// <param name="Quota">Sum of the quotas that are registered; null where none is.</param>
    /// <param name="Vacant">Posts not filled, summed over the organisations with a quota and a file for everybody; null where there is none.</param>
    /// <param name="Unknown">Organisations that <paramref name="Vacant"/> leaves out.</param>
    internal sealed record Strength(
        int? Quota,
        int? Vacant,
        int Unknown,
        Figure Established,
        Figure OnPost,
        Figure Lent,
        Figure Borrowed,
        Figure Certified,
        Figure Uncertified,
        Figure Lapsed,
        Figure Unfiled
    );

    /// <param name="MayCombine">Whether the unit is a bureau or branch of a county.</param>
    /// <param name="Duties">For a unit of 局队站合一: who is on post for each of its three functions.</param>
    /// <param name="IssuesAs">The bureau in whose name its papers go out; null where none is registered.</param>
    /// <param name="OwnPowers">What the unit may also do in its own name.</param>
    /// <param name="Whole">The figures including all units below it.</param>
    internal sealed record Node(
        string Id,
        string Name,
        string ShortName,
        AgencyLevel Level,
        bool MayCombine,
        bool Combined,
        IReadOnlyList<Figure> Duties,
        string? IssuesAs,
        IReadOnlyList<string> OwnPowers,
        long Version,
        Strength Own,
        Strength Whole,
        IReadOnlyList<Node> Below
    );

    public static async Task<Ok<List<Node>>> Handle(
        StaffDb db,
        IPersonnel personnel,
        IOfficers officers,
        ListStaff staff,
        IssuingNames names,
        CancellationToken ct
    )
    {
        var (today, employers) = (db.Today, await personnel.Employers(ct));
        var tree = new AgencyTree(employers);
        var people = (await staff.Rows(new ListQuery(), ct)).ToLookup(row => row.OrganisationId);
        var plans = await db.Establishments.AsNoTracking().ToDictionaryAsync(plan => plan.Id, ct);
        var bureaux = new Dictionary<string, string?>();
        foreach (var county in employers.Select(each => each.Card.Division[..6]).Distinct())
            bureaux[county] = (await officers.OrganisationFor(county, OrganisationKind.Bureau, ct))?.Name;
        return TypedResults.Ok(Nodes(null));

        List<Node> Nodes(string? parent) =>
            [
                .. from unit in tree.Below(parent)
                let plan = plans.GetValueOrDefault(unit.Id)
                let combined = plan is { Combined: true } && SetEstablishment.MayCombine(unit)
                let own = $"agency={unit.Id}&own=true"
                select new Node(
                    unit.Id,
                    unit.Name,
                    unit.ShortName,
                    AgencyTree.LevelOf(unit),
                    SetEstablishment.MayCombine(unit),
                    combined,
                    combined ? Duties(people[unit.Id], own) : [],
                    bureaux[unit.Division[..6]],
                    names.OwnPowers(unit, today),
                    plan?.Version ?? 0,
                    Count([Of(unit.Id)], own),
                    Count([.. tree.Within(unit.Id).Select(Of)], $"agency={unit.Id}"),
                    Nodes(unit.Id)
                ),
            ];

        Unit Of(string id) => new(plans.GetValueOrDefault(id)?.Quota, [.. people[id].SelectMany(ListStaff.Tabs)]);
    }

    private sealed record Unit(int? Quota, List<string> Tabs)
    {
        public int? Vacant => Quota is not { } quota || Tabs.Contains("unfiled") ? null : Math.Max(0, quota - Tabs.Count(tab => tab == "established"));
    }

    private static List<Figure> Duties(IEnumerable<ListStaff.Row> people, string filter) =>
        [
            .. Enum.GetValues<StaffWork>()
                .Select(work => new Figure(
                    work.InChinese(),
                    people.Count(row => row.Work == work && ListStaff.Tabs(row).Contains("onPost")),
                    "人",
                    $"在岗并且档案中从事{work.InChinese()}的人员。",
                    $"/staff-files?{filter}&work={new Word<StaffWork>(work)}&state=onPost"
                )),
        ];

    private static Strength Count(List<Unit> units, string filter)
    {
        var counts = units.SelectMany(unit => unit.Tabs).CountBy(tab => tab).ToDictionary();
        var established = Of("established", "在编", "档案中为在编的人员，含借出的，不含借入的和未建档的。");
        var unfiled = Of("unfiled", "未建档", "还没有填写编制的人员。");
        var (onPost, lent) = (Of("onPost", "在岗", "没有离岗、今天没有借出的人员，含编外的和借入的。"), Of("lent", "借出", "今天借调在其他单位的人员。"));
        return new(
            Sum(units.ConvertAll(unit => unit.Quota)),
            Sum(units.ConvertAll(unit => unit.Vacant)),
            units.Count(unit => unit.Vacant is null),
            unfiled.Value > 0 && unfiled.Value == onPost.Value + lent.Value ? established with { Value = null } : established,
            onPost,
            lent,
            Of("borrowed", "借入", "今天从其他单位借调来的人员。"),
            Of("certified", "持证", "在岗并且执法证今天有效的人员，不含岗位培训超期的。"),
            Of("uncertified", "缺证", "在岗、从事综合执法而没有有效执法证的人员，以及执法证因岗位培训超期而失效的。"),
            Of("lapsed", "培训超期", "最近一次岗位培训已超过规定年限的人员，不含未登记培训的。"),
            unfiled
        );

        Figure Of(string tab, string title, string definition) =>
            new(title, counts.GetValueOrDefault(tab), "人", definition, $"/staff-files?{filter}&state={tab}");
    }

    private static int? Sum(List<int?> known) => known.Exists(each => each is not null) ? known.Sum() : null;
}
