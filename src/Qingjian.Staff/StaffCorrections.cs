using Qingjian.Platform.Corrections;
using Qingjian.Staff.Agencies.ModelUnits;
using Qingjian.Staff.Careers.Exemptions;
using Qingjian.Staff.Careers.Mentors;
using Qingjian.Staff.Equipment;
using Qingjian.Staff.Examining.Exams;
using Qingjian.Staff.Examining.Sittings;
using Qingjian.Staff.Experts;
using Qingjian.Staff.Experts.Invitations;
using Qingjian.Staff.Practice.Bases;
using Qingjian.Staff.Practice.Runs;
using Qingjian.Staff.Practice.Scenes;
using Qingjian.Staff.Training.Courses;
using Qingjian.Staff.Training.Orders;
using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class StaffCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<Exam>(it =>
            it.By(Duty.RunTraining).Field(x => x.Title).NotCorrected("题数、分值和时间对所有考生必须相同。设错的请提前结束，重新安排。").WithdrawnBy("close")
        );
        services.Corrects<Sitting>(it => it.CorrectedBy("correct").NotWithdrawn("答卷是本人考过的记录。"));
        services.Corrects<Scene>(it => it.CorrectedBy("amend", "place-spots").WithdrawnBy("withdraw"));
        services.Corrects<SceneRun>(it => it.NotCorrected("成绩由作答算出，可以再练一次。").NotWithdrawn("每一次实训都如实计入次数。"));
        services.Corrects<BaseBooking>(it =>
            it.By(Duty.KeepStaffFiles)
                .Field(x => x.Purpose)
                .Field(x => x.People)
                .Then(slip =>
                    Task.FromResult(
                        slip.Thing.People > 0 && slip.Thing.People <= slip.Was(x => x.People)
                            ? null
                            : Refusal.OfField("correction-value", "people", "人数只能减少，至少为1。要增加的请另行预约。")
                    )
                )
                .NotCorrected("改日期或者增加人数要占用新的名额，请重新预约。")
                .WithdrawnBy("cancel")
        );
        services.Corrects<TrainingBase>(it => it.CorrectedBy("amend").WithdrawnBy("close"));
        services.Corrects<Exemption>(it => it.NotCorrected("申请是本人的陈述，核查和认定以它为准。写错的请撤回后重新申请。").WithdrawnBy("withdraw"));
        services.Corrects<Mentoring>(it => it.CorrectedBy("prolong", "sum-up").NotCorrected("师傅或徒弟选错的，请解除后重新结对。").WithdrawnBy("dissolve"));
        services.Corrects<ExpertInvitation>(it =>
            it.By(Duty.ReadCases)
                .NotFor((x, caller) => x.PersonId is null && x.NotInviter(caller) is not null, "代外聘专家录入的意见由邀请人或者执法负责人更正。")
                .Later(x => x.Opinion)
                .While(x => x.PersonId is null)
                .ReliedOn(_ => true, "专家意见是案卷的一部分")
                .Then(slip => slip.Get<CorrectOpinion>().Correct(slip))
                .NotCorrected("专家本人提交的意见不改写，需要的请再次邀请。问错的请撤回邀请，重新邀请。")
                .WithdrawnBy("withdraw")
        );
        services.Corrects<Expert>(it => it.CorrectedBy("amend").WithdrawnBy("retire"));
        services.Corrects<Device>(it => it.CorrectedBy("amend", "withdraw-calibration").WithdrawnBy("scrap"));
        services.Corrects<ModelUnitReview>(it =>
            it.By(Duty.KeepStaffFiles)
                .Field(x => x.Statement)
                .While(x => x.State == ModelUnitState.Applied)
                .CorrectedBy("score")
                .WithdrawnBy("take-back", "withdraw")
        );
        services.Corrects<Course>(it => it.CorrectedBy("change").WithdrawnBy("retire"));
        services.Corrects<TrainingOrder>(it =>
            it.By(Duty.KeepStaffFiles)
                .NotWhen(x => x.State != TrainingOrderState.Ordered, "点单已经安排或者结束，请联系培训班的组织者。")
                .Field(x => x.People)
                .Field(x => x.Manner)
                .Field(x => x.WishedBy)
                .Field(x => x.Note)
                .WithdrawnBy("withdraw")
        );
        services.Corrects<TrainingSession>(it =>
            it.By(Duty.RunTraining)
                .NotWhen(x => x.State is TrainingSessionState.Held or TrainingSessionState.Cancelled, "培训班已经结束。出勤记错的请重新登记出勤。")
                .Field(x => x.Place)
                .Field(x => x.Manner)
                .Field(x => x.StartsAt)
                .Field(x => x.EndsAt)
                .Field(x => x.Seats)
                .Meets([
                    new("correction-value", Lawful, "结束晚于开始", "", x => x.EndsAt <= x.StartsAt ? "结束时间应晚于开始时间。" : null),
                    new("correction-value", Lawful, "名额不少于报名人数", "", x => x.Seats < x.Enrolled ? "名额不能少于已经报名的人数。" : null),
                ])
                .CorrectedBy("invite")
                .WithdrawnBy("cancel")
        );
    }
}
