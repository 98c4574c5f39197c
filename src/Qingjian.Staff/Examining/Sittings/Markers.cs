using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Training;

namespace Qingjian.Staff.Examining.Sittings;

/// <summary>Points are given by somebody of the centre who is no examinee of the course.</summary>
internal sealed class Markers(Candidacy candidacy)
{
    public async Task<Refusal?> Guard(Sitting sitting, UnitOfWork work) =>
        Centre.CheckRunBy(sitting.CentreDivision, work.Caller)
        ?? (
            work.Caller.Is(sitting.PersonId) || (await candidacy.ListExaminedCourses(work.Cancellation)).Contains(sitting.CourseId)
                ? Refusal.OfCaller("sitting-examinee", "考生不能阅卷，请其他同事办理。")
                : null
        );
}
