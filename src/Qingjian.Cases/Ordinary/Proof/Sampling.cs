using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>How the samples behind a monitoring report were taken, and by which laboratory they were analysed (办法30 art 29).</summary>
/// <param name="ReportId">The report among the evidence.</param>
/// <param name="RecordId">Its sampling record among the evidence.</param>
/// <param name="Method">Id of a <see cref="SamplingMethod"/>.</param>
/// <param name="Standard">The standard and clause that say how many samples a result takes.</param>
/// <param name="Demanded">The number of samples that the standard requires.</param>
/// <param name="Taken">The number of samples behind the result.</param>
/// <param name="Point">Where they were taken.</param>
/// <param name="Samplers">Names of those who took them.</param>
/// <param name="Attended">Who was there for the party, or as a witness in its place.</param>
/// <param name="Accreditation">Number of the laboratory's certificate (CMA).</param>
internal sealed record Sampling(
    string ReportId,
    string RecordId,
    DateOnly On,
    string Method,
    string Standard,
    int Demanded,
    int Taken,
    string Point,
    bool PointConforms,
    string Samplers,
    bool SamplersQualified,
    Attendance Attendance,
    string Attended,
    string Laboratory,
    string Accreditation,
    DateOnly AccreditedUntil,
    bool Covered
)
{
    /// <summary>Short descriptions of the faults that make the report unusable as proof.</summary>
    public IReadOnlyList<string> Faults
    {
        get
        {
            (bool Found, string Words)[] all =
            [
                (Taken < Demanded, $"{Standard}要求{Demanded}个样品，仅采集{Taken}个"),
                (!PointConforms, "采样点位不符合监测规范"),
                (!SamplersQualified, "采样人员没有相应的上岗资格"),
                (Attendance == Attendance.Nobody, "采样时当事人不在场，也没有见证人或全程录像"),
                (AccreditedUntil < On, "监测机构的资质认定证书在采样时已经过期"),
                (!Covered, "监测项目和方法不在资质认定的范围内"),
            ];
            return [.. all.Where(each => each.Found).Select(each => each.Words)];
        }
    }

    /// <summary>Loads the samplings of a case.</summary>
    public static async Task<IReadOnlyList<Sampling>> ListForCase(MattersDb db, string caseId, CancellationToken ct) =>
        await db.Set<EvidenceLinks>().AsNoTracking().Where(each => each.Id == caseId).Select(each => each.Samplings).SingleOrDefaultAsync(ct) ?? [];
}
