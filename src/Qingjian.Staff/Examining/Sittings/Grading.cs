using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Qualifying;
using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Examining.Sittings;

/// <summary>Turns answers into a result, and a pass into a certificate and a qualification. The actions themselves do not have [Issues]: previewing the
/// certificate would show an examinee whether the answers pass.</summary>
[Issues("STAFF-PASS")]
internal sealed class Grading(StaffDb db, AnswerWriter writer, IAgencies agencies, IOfficers officers, EquipmentLaw equipment, PostTrainingLaw postTraining)
{
    public async Task CollectAnswers(Sitting sitting, UnitOfWork work)
    {
        await writer.Flush();
        var drafts = await db.DraftAnswers.Where(each => each.SittingId == sitting.Id).ToDictionaryAsync(each => each.Place, work.Cancellation);
        db.RemoveRange(drafts.Values);
        sitting.Questions = [.. sitting.Questions.Select((question, place) => question.WithAnswer(drafts.GetValueOrDefault(place)?.Text ?? ""))];
        sitting.HandedAt = work.Now < sitting.EndsAt ? work.Now : sitting.EndsAt;
        if (sitting.Questions.All(question => question.Earned is not null))
            await SettleResult(sitting, work);
    }

    public async Task SettleResult(Sitting sitting, UnitOfWork work)
    {
        var exam = await db.Exams.IgnoreQueryFilters().AsNoTracking().SingleAsync(each => each.Id == sitting.ExamId, work.Cancellation);
        sitting.Score = sitting.Questions.Sum(question => question.Earned);
        sitting.State = sitting.Score >= exam.PassScore ? SittingState.Passed : SittingState.Failed;
        if (sitting is { State: SittingState.Passed, PaperId: null })
            await IssueCertificate(sitting, exam.Award, work);
        else if (sitting is { State: SittingState.Failed, PaperId: not null })
            await RevokeCertificate(sitting, work);
    }

    private async Task RevokeCertificate(Sitting sitting, UnitOfWork work)
    {
        const string why = "更正评分后不合格";
        await db.Cancel(
            await db.Set<Paper>().IgnoreQueryFilters().SingleAsync(paper => paper.Id == sitting.PaperId, work.Cancellation),
            why,
            work.Cancellation
        );
        var earnedQualification = db
            .Qualifications.IgnoreQueryFilters()
            .Where(q => q.PersonId == sitting.PersonId && q.Number == sitting.Number && q.EarnedAt != null);
        (await earnedQualification.SingleAsync(work.Cancellation)).WithdrawnFor ??= why;
        (sitting.PaperId, sitting.Number) = (null, null);
    }

    private async Task IssueCertificate(Sitting sitting, ExamAward award, UnitOfWork work)
    {
        var until = award.Kind == QualificationKind.PostTraining ? postTraining.GetLastValidDay(work.Today, work.Today) : award.GetLastValidDay(work.Today);
        var person = await officers.FindPerson(sitting.PersonId, work.Cancellation);
        // The centre numbers its certificates, even in an installation that has registered no bureau yet.
        var agency = await agencies.FindForDivision(sitting.CentreDivision, work.Cancellation)
            ?? new("", "生态环境局", "环境局", sitting.CentreDivision, "环", "", "");
        var paper = await work.Issue(
            "STAFF-PASS",
            head =>
                [
                    Passages.Flush($"{sitting.Name}同志："),
                    Passages.Body($"你于{PaperWords.Of(BeijingTime.DayOf(sitting.BegunAt))}参加“{award.Title}”课程考核，成绩合格，特发此证。"),
                    new Form([
                        new([new("所在单位", person?.Organisation.Name ?? sitting.Unit)]),
                        new([
                            new(
                                "资格类别",
                                equipment.Now.Find(award.DeviceKind ?? "") is { } device ? $"{award.Kind.InChinese()}（{device.Name}）" : award.Kind.InChinese()
                            ),
                        ]),
                        new([new("等级", award.Tier.InChinese()), new("课程学时", $"{award.Hours}学时")]),
                        new([new("有效期", until is { } last ? $"{PaperWords.Of(work.Today)}至{PaperWords.Of(last)}" : "长期有效")]),
                    ]),
                    head.Sign,
                ],
            agency
        );
        (sitting.PaperId, sitting.Number) = (paper.Id, paper.Number);
        db.Add(
            new Qualification
            {
                Id = NewId.Make(),
                Division = person?.Organisation.Division ?? sitting.Division,
                PersonId = sitting.PersonId,
                PersonName = sitting.Name,
                Kind = award.Kind,
                Tier = award.Tier,
                DeviceKind = award.DeviceKind,
                Title = award.Title,
                Number = paper.Number!,
                Issuer = agency.Name,
                ValidFrom = work.Today,
                ValidUntil = until,
                EarnedAt = $"/exams/{sitting.ExamId}",
            }
        );
    }
}
