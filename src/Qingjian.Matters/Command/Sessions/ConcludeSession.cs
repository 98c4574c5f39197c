using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Sessions;

/// <summary>形成记录: the paper is issued, and each decision goes to its owner; one that needs a visit begins a task too.</summary>
[Issues("JOINT-SESSION")]
internal sealed class ConcludeSession(MattersDb db, Attendees attendees, ISources sources, MakeTask maker) : EntityAction<JointSession, EmptyRequest>
{
    public override async Task<Refusal?> Guard(JointSession entity, UnitOfWork work) =>
        entity.Remarks.Count == 0
            ? Refusal.Of("session-empty", "尚未记录发言，请先记录。")
            : await ConveneSession.CheckNotSealed(db, entity.AboutId, work.Cancellation);

    public override async Task<Refusal?> Execute(JointSession entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Number = (await work.Issue("JOINT-SESSION", head => BuildBlocks(entity, head))).Number;
        foreach (var (at, motion) in entity.Motions.Index())
        {
            if (!(await attendees.ValidateOwner(motion.OwnerId, motion.DueOn, work.Cancellation)).Try(out var owner, out var why))
                return Refusal.Of("resolution-unfit", $"第{at + 1}项议定事项：{why.Message}可以删去后重新记录。");
            FieldTask? task = null;
            if (motion.Visit)
            {
                if (await sources.FindEnterprise(entity.EnterpriseId!, work.Cancellation) is not { } firm)
                    return Refusal.Of("resolution-unfit", $"第{at + 1}项议定事项：企业已经迁出您的辖区，请删去后重新记录。");
                task = await maker.ForPurpose(firm, new("会商议定的检查", motion.Text), work.Cancellation);
                task.DueAt = BeijingTime.EndOf(motion.DueOn);
                work.Create(task, "plan", $"发起任务，来自{entity.Number}");
            }
            work.Create(
                new Resolution
                {
                    Id = motion.Id,
                    Division = entity.Division,
                    SessionId = entity.Id,
                    Topic = entity.Topic,
                    AboutId = entity.AboutId,
                    Text = motion.Text,
                    OwnerId = motion.OwnerId,
                    Owner = motion.Owner,
                    OwnerPost = owner.Post!,
                    GivenAt = work.Now,
                    DueOn = motion.DueOn,
                    TaskId = task?.Id,
                    TaskNumber = task?.Number,
                    Guests = entity.Guests,
                },
                "give",
                $"交{motion.Owner}办理，来自{entity.Number}"
            );
        }
        work.AddHistory($"形成{entity.Number}，议定{entity.Motions.Count}项");
        return null;
    }

    private static IReadOnlyList<Block> BuildBlocks(JointSession session, PaperHead head) =>
        [
            new Form([
                new([new("议题", session.Topic)]),
                new([new("时间", PaperWords.Of(session.HeldAt))]),
                new([new("地点", session.Place), new("主持人", session.Chair)]),
                new([new("涉及对象", session.About ?? "无")]),
                new([new("参加人员", string.Join("\n", FormatAttendees(session)))]),
            ]),
            new Paragraph("一、发言要点", ParagraphKind.Heading),
            .. session.Remarks.Select(each => new Paragraph($"{each.Speaker}：{each.Text}")),
            new Paragraph("二、议定事项", ParagraphKind.Heading),
            session.Motions.Count == 0
                ? new Paragraph("无。")
                : new DataTable(
                    [2, 9, 7, 7],
                    [
                        ["序号", "事项", "负责人", "完成期限"],
                        .. session.Motions.Select(
                            IReadOnlyList<string> (each, at) =>
                                [$"{at + 1}", each.Text + (each.Visit ? "（现场检查）" : ""), each.Owner, PaperWords.Of(each.DueOn)]
                        ),
                    ],
                    FiguresFrom: 4
                ),
            head.Sign,
        ];

    private static IEnumerable<string> FormatAttendees(JointSession session) =>
        session
            .Attendees.GroupBy(each => each.Unit, each => each.Name)
            .Select(unit => $"{unit.Key}：{string.Join("、", unit)}")
            .Append(session.Others)
            .OfType<string>();
}
