namespace Qingjian.Staff.Careers.Mentors;

/// <summary>新建结对.</summary>
internal static class PairOfficers
{
    internal sealed record Request(
        [FormField("师傅", Hint = "持有效执法证的人员。")] string MentorId,
        [FormField("徒弟")] string LearnerId,
        [FormField("带教目标", MaxLength = 1000, Hint = "每行一个目标。", Example = "例如：独立制作现场检查笔录")] string Goals,
        [FormField("带教至")] DateOnly Until
    );

    internal sealed record Paired(string Id);

    public static async Task<Outcome<Paired>> Handle(
        [Validated] Request request,
        StaffDb db,
        IPersonnel personnel,
        IAssignmentBars bars,
        Workflow<Mentoring> workflow,
        CancellationToken ct
    )
    {
        if (await personnel.Find(request.MentorId, ct) is not { Certified: true, Left: false } mentor)
            return Refusal.OfField("mentor-unfit", "mentorId", "师傅须是未离岗、执法证有效的人员，请重新选择。");
        if ((await bars.ListUntrained(db.Today, [mentor.Id], ct)).Count > 0 && (await bars.FindBars(db.Today, [mentor.Id], ct)).Count > 0)
            return Refusal.OfField("mentor-unfit", "mentorId", $"{mentor.Name}的执法证因岗位培训超期而失效，请先安排复训，或另选师傅。");
        if (await personnel.Find(request.LearnerId, ct) is not { Left: false } learner || learner.Id == mentor.Id)
            return Refusal.OfField("learner-unfit", "learnerId", "请选择师傅以外、未离岗的人员。");
        if (!learner.Division.StartsWith(DivisionScope.Prefix(mentor.Division), StringComparison.Ordinal))
            return Refusal.OfField("mentor-unfit", "mentorId", "请从徒弟所在的机构或上级机构选择师傅。");
        if (request.Until <= db.Today)
            return Refusal.OfField("mentoring-until", "until", "带教截止日期须在今天以后。");
        var openMentorings = db.Mentorings.Where(m => m.LearnerId == learner.Id && (m.State == MentoringState.Running || m.State == MentoringState.Summed));
        if (await openMentorings.Select(m => m.Mentor).FirstOrDefaultAsync(ct) is { } currentMentor)
            return Refusal.OfField("learner-paired", "learnerId", $"{learner.Name}正由{currentMentor}带教，请先考核或解除原结对。");
        var pair = new Mentoring
        {
            Id = NewId.Make(),
            Division = learner.Division,
            MentorId = mentor.Id,
            Mentor = mentor.Name,
            LearnerId = learner.Id,
            Learner = learner.Name,
            Goals = [.. request.Goals.Split('\n').Select(UserInput.Line).Where(line => line.Length > 0).Distinct().Select(line => new MentoringGoal(line))],
            BegunAt = db.Now,
            DueAt = BeijingTime.EndOf(request.Until),
        };
        await workflow.Commit(pair, workflow.BeginCreate(pair, "pair", $"结对，目标{pair.Goals.Count}项", ct));
        return new Paired(pair.Id);
    }
}
