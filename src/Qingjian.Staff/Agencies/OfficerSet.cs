using Qingjian.Platform.Core.Datasets;
using Qingjian.Staff.Careers;
using Qingjian.Staff.Qualifying;

namespace Qingjian.Staff.Agencies;

/// <summary>Officers on post today: people who are not lent out and who hold a certificate or whose file says that they do enforcement.</summary>
internal sealed class OfficerSet(StaffDb db, ListStaff staff, IOfficerRoll roll) : IDataset
{
    private sealed record Row(ListStaff.Row Staff, bool Uniformed, bool CertifiedAtYearEnd)
        : CountedRow(Staff.Name, $"/people/{Staff.Id}", Staff.Division, Day: null);

    private static readonly DatasetModel OfficerModel = new("officers", "在岗执法人员", DayWord: null, Permission.ReadPeople)
    {
        Dimensions =
        [
            Dimension.SingleValued<Row>("agency", "单位", row => new(row.Staff.OrganisationId, row.Staff.Organisation)),
            Dimension.SingleValued<Row>("tenure", "编制", row => Member.OfEnum(row.Staff.Tenure)),
            Dimension.SingleValued<Row>("schooling", "学历", row => Member.OfEnum(row.Staff.Schooling)),
            Dimension.SingleValued<Row>("major", "专业类别", row => Member.OfEnum(row.Staff.MajorField)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "在岗执法人员", "人", "今天未借出，执法证在有效期内或档案中从事综合执法的人员", _ => true),
            Measure.Rate<Row>("certified-rate", "持证上岗率", "执法证今天有效、岗位培训没有超期的人员 ÷ 在岗执法人员", row => row.Staff.Certified),
            Measure.Rate<Row>("certified-at-year-end", "年底持证率", "现有执法证到12月31日仍然有效、岗位培训届时没有超期的人员 ÷ 在岗执法人员", row =>
                row.CertifiedAtYearEnd
            ),
            Measure.Rate<Row>("uniformed-rate", "证件和着装换发率", "执法证有效并且有制式服装配发记录的人员 ÷ 在岗执法人员", row =>
                row.Staff.Certified && row.Uniformed
            ),
            Measure.Rate<Row>("trained-rate", "岗位培训有效率", "岗位培训没有超过规定年限的人员 ÷ 登记过岗位培训或因缺记录而失效的人员", row => row.Staff.Lapsed
                    ? false
                : row.Staff.Training != null ? row.Staff.Training != QualificationStanding.Expired
                : null),
            Measure.Rate<Row>("college-rate", "大专以上学历占比", "大专及以上学历的人员 ÷ 登记了学历的人员", row =>
                row.Staff.Schooling != null ? row.Staff.Schooling != Schooling.School : null
            ),
            Measure.Rate<Row>("major-rate", "法律、环境类专业占比", "法律类或环境类专业的人员 ÷ 登记了专业类别的人员", row =>
                row.Staff.MajorField != null ? row.Staff.MajorField != MajorField.Other : null
            ),
        ],
    };

    public DatasetModel Model => OfficerModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var uniformedIds = await db.UniformIssues.Select(issue => issue.PersonId).Distinct().ToHashSetAsync(ct);
        var yearEnd = new DateOnly(db.Today.Year, 12, 31);
        var certifiedAtYearEnd = (await roll.ListOnRoll(yearEnd, ct)).Select(officer => officer.PersonId).ToHashSet();
        return
        [
            .. (await staff.Rows(slice, ct))
                .Where(one => one.Seconded != CareerNoteKind.Lent && (one.Certified || one.Lapsed || one.Work == StaffWork.Enforcement))
                .Select(one => new Row(one, uniformedIds.Contains(one.Id), certifiedAtYearEnd.Contains(one.Id))),
        ];
    }
}
