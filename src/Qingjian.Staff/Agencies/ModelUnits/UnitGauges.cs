using Qingjian.Staff.Careers;
using Qingjian.Staff.Equipment.Gaps;
using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>What the program counts for an item today.</summary>
/// <param name="Percent">Rounded down; null where there is nothing to count from, in which case <paramref name="Suggested"/> is null too.</param>
/// <param name="Path">Console address of the rows behind the figure.</param>
internal sealed record GaugeReading(int? Percent, int? Suggested, string Words, string Path);

/// <summary>Counts an agency's figures from its posts, files and equipment: a county agency with all units below it, any other by itself.</summary>
internal sealed class UnitGauges(StaffDb db, IPersonnel personnel, ListStaff staff, CountGaps gaps)
{
    public async Task<Func<ModelUnitItem, GaugeReading?>> LoadReader(string organisationId, CancellationToken ct)
    {
        var employers = await personnel.ListEmployers(ct);
        if (employers.FirstOrDefault(each => each.Card.Id == organisationId)?.Card is not { } unit)
            return _ => null;
        var includesLower = AgencyTree.LevelOf(unit) >= AgencyLevel.County;
        List<string> units = includesLower ? [.. new AgencyTree(employers).ListSubtreeIds(unit.Id)] : [unit.Id];
        var people = (await staff.Rows(new ListQuery(Division: unit.Division), ct)).FindAll(row => units.Contains(row.OrganisationId));
        var quotas = await db
            .Establishments.Where(plan => units.Contains(plan.Id) && plan.Quota != null)
            .ToDictionaryAsync(plan => plan.Id, plan => plan.Quota!.Value, ct);
        var lines = (await gaps.CountInArea(unit.Division, ct)).Where(each => units.Contains(each.Holder.Card.Id)).SelectMany(each => each.Lines).ToList();
        var (present, established) = (FilterByTab("onPost", people), FilterByTab("established", people));
        var enforcing = present.FindAll(row => row.Certified || row.Lapsed || row.Work == StaffWork.Enforcement);
        var (allHaveFiles, listPath) = (
            people.TrueForAll(row => row.Tenure is not null),
            $"/staff-files?agency={unit.Id}{(includesLower ? "" : "&own=true")}&state="
        );
        return item => item.Measure is { } gauge ? ToReading(item, Count(gauge)) : null;

        Counted Count(UnitGauge gauge) =>
            gauge switch
            {
                UnitGauge.Posts or UnitGauge.Presence when !allHaveFiles => new(0, 0, (_, _) => "", "部分人员未建档", listPath + "unfiled"),
                UnitGauge.Posts => new(
                    established.Count(row => quotas.ContainsKey(row.OrganisationId)),
                    quotas.Values.Sum(),
                    (part, all) => $"核定编制{all}名，在编{part}人",
                    "未登记编制",
                    listPath + "established"
                ),
                UnitGauge.Presence => new(
                    FilterByTab("onPost", established).Count,
                    established.Count,
                    (part, all) => $"在编{all}人，其中在岗{part}人",
                    "没有在编人员",
                    listPath + "established"
                ),
                UnitGauge.Certificates => new(
                    enforcing.Count(row => row.Certified),
                    enforcing.Count,
                    (part, all) => $"在岗执法人员{all}人，持证{part}人",
                    "没有执法人员",
                    listPath + "certified"
                ),
                UnitGauge.Training => CountRecorded(
                    enforcing,
                    row => row.Training,
                    row => row.Training is QualificationStanding.Valid or QualificationStanding.Expiring,
                    "岗位培训",
                    "在期内"
                ),
                UnitGauge.Schooling => CountRecorded(present, row => row.Schooling, row => row.Schooling >= Schooling.College, "学历", "大专以上"),
                UnitGauge.Majors => CountRecorded(
                    present,
                    row => row.MajorField,
                    row => row.MajorField is MajorField.Law or MajorField.Environment,
                    "专业",
                    "为法律或环境类"
                ),
                _ => new(
                    lines.Sum(line => line.Need - line.Gap ?? 0),
                    lines.Sum(line => line.Need ?? 0),
                    (part, all) => $"标配应配{all}件，已配{part}件",
                    "不适用装备标准",
                    $"/equipment-gaps?division={unit.Division}"
                ),
            };

        // A person with nothing on record counts as not meeting the condition; if nobody has a record, there is no figure.
        Counted CountRecorded(List<ListStaff.Row> rows, Func<ListStaff.Row, object?> fact, Predicate<ListStaff.Row> meets, string what, string how)
        {
            var unknown = rows.Count(row => fact(row) is null);
            var unknownText = unknown > 0 ? $"，{unknown}人未登记" : "";
            return new(
                rows.FindAll(meets).Count,
                unknown == rows.Count ? 0 : rows.Count,
                (part, all) => $"{all}人中{what}{how}{part}人{unknownText}",
                $"未登记{what}",
                listPath + "onPost"
            );
        }
    }

    private static List<ListStaff.Row> FilterByTab(string tab, List<ListStaff.Row> rows) => rows.FindAll(row => ListStaff.ListTabs(row).Contains(tab));

    private static GaugeReading ToReading(ModelUnitItem item, Counted counted) =>
        counted.Whole == 0
            ? new(Percent: null, Suggested: null, counted.Otherwise, counted.Path)
            : new(
                100 * counted.Part / counted.Whole,
                item.SuggestPoints(counted.Part, counted.Whole),
                counted.Words(counted.Part, counted.Whole),
                counted.Path
            );

    /// <param name="Words">Formats the part and the whole as text.</param>
    /// <param name="Otherwise">The text shown when the whole is zero.</param>
    private sealed record Counted(int Part, int Whole, Func<int, int, string> Words, string Otherwise, string Path);
}
