using Qingjian.Judgement;
using Qingjian.Judgement.Supervision;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>反馈: the enterprise says what happened, marks the time, and attaches what proves it.</summary>
internal sealed class AnswerOrder(MonitoringDb db, Rulebook book, FileStore files) : EntityAction<SupervisionOrder, AnswerOrder.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Cause">Cause code of the supervision rules.</param>
    /// <param name="Text">What happened.</param>
    /// <param name="Measures">What was done about it.</param>
    /// <param name="Marks">Stretches of time.</param>
    /// <param name="FileIds">Attachments already uploaded.</param>
    internal sealed record Request(
        long Version,
        string Cause,
        [SignerLabel("情况说明")] string Text,
        [SignerLabel("措施")] string Measures,
        [SignerLabel("标记")] IReadOnlyList<MarkRequest> Marks,
        [SignerLabel("附件")] IReadOnlyList<string> FileIds
    ) : IRequest;

    /// <param name="Kind">Mark kind of the supervision rules.</param>
    /// <param name="From">Beginning.</param>
    /// <param name="To">End, exclusive.</param>
    /// <param name="Note">What happened.</param>
    internal sealed record MarkRequest(
        [SignerLabel("")] string Kind,
        [SignerLabel("自")] DateTimeOffset From,
        [SignerLabel("至")] DateTimeOffset To,
        [SignerLabel("")] string Note
    );

    // For an early warning, the refusal explains why it needs no answer.
    public override Task<Refusal?> Guard(SupervisionOrder entity, UnitOfWork work) =>
        Task.FromResult(
            book.SupervisionOn(work.Today) is null ? Refusal.Of("no-supervision-rule", "未载入电子督办规则，请联系系统管理员。")
            : entity.State == OrderState.Reminded
                ? Refusal.Of("warning-needs-no-answer", "事前预警只作提醒，无需反馈；请按提醒及时处置或标记，预警事项结束后自动办结。")
            : null
        );

    public override async Task<Refusal?> Execute(SupervisionOrder entity, Request request, UnitOfWork work)
    {
        var rule = book.SupervisionOn(work.Today)!;
        if (!ValidateAnswer(entity, request, rule, work.Now).Try(out var marks, out var why))
            return why;
        foreach (var mark in marks)
            db.NameForSigner(mark.Kind, mark.Name);
        var attached = request.FileIds.Distinct().ToList();
        if ((await files.Find(attached, work.Cancellation)).Count != attached.Count)
            return Refusal.OfField("file-missing", "fileIds", "部分附件未找到，请重新上传后再提交。");

        var answer = new OrderAnswer
        {
            Id = NewId.Make(),
            OrderId = entity.Id,
            Division = entity.Division,
            EnterpriseId = entity.EnterpriseId,
            At = work.Now,
            PersonId = work.Caller.PersonId,
            PersonName = work.Caller.Name,
            Post = work.Caller.PostTitle,
            Cause = request.Cause,
            CauseName = rule.Causes.First(cause => cause.Code == request.Cause).Name,
            Text = request.Text.Trim(),
            Measures = request.Measures.Trim(),
            Marks = marks,
            FileIds = attached,
            Late = work.Now > entity.DueAt,
        };
        db.Answers.Add(answer);
        entity.AnsweredAt = work.Now;
        entity.FirstAnsweredAt ??= work.Now;
        entity.ReceivedAt ??= work.Now;
        entity.ReceivedBy ??= work.Caller.Name;
        work.AddHistory($"企业反馈：{answer.CauseName}" + (answer.Late ? "（逾期）" : "")).WithReason(answer.Text).Inform("order.answered", entity, "county");
        return null;
    }

    /// <summary>Pure: validates an answer, and returns its marks with their names or a refusal.</summary>
    internal static Outcome<IReadOnlyList<StatedMark>> ValidateAnswer(SupervisionOrder order, Request request, SupervisionRule rule, DateTimeOffset now)
    {
        if (rule.Causes.All(cause => cause.Code != request.Cause))
            return Refusal.OfField("cause-unknown", "cause", "请从列表中选择原因。");
        if (string.IsNullOrWhiteSpace(request.Text))
            return Refusal.OfField("text-missing", "text", "请填写情况说明：事件经过和起止时间。");
        if (string.IsNullOrWhiteSpace(request.Measures))
            return Refusal.OfField("measures-missing", "measures", "请填写已采取或将采取的措施。");
        if (request.Text.Length > 4000 || request.Measures.Length > 4000)
            return Refusal.OfField("text-too-long", "text", "说明和措施各不超过4000字，详细材料请作为附件上传。");
        var marks = new List<StatedMark>();
        foreach (var (mark, at) in request.Marks.Select((mark, at) => (mark, at)))
        {
            if (rule.Marks.FirstOrDefault(kind => kind.Code == mark.Kind) is not { } kind)
                return Refusal.OfField("mark-unknown", $"marks[{at}].kind", "请从列表中选择标记种类。");
            if (mark.To <= mark.From)
                return Refusal.OfField("mark-backwards", $"marks[{at}].to", "标记的结束时间须晚于开始时间。");
            if (mark.To > now.AddMinutes(1))
                return Refusal.OfField("mark-future", $"marks[{at}].to", "不能标记尚未发生的时段。");
            if (mark.From < order.FromAt.AddDays(-rule.MarkBesideDays) || mark.To > order.ToAt.AddDays(rule.MarkBesideDays))
                return Refusal.OfField("mark-elsewhere", $"marks[{at}].from", $"标记的时段与督办事项无关（前后超过{rule.MarkBesideDays}天），请核对。");
            marks.Add(new(kind.Code, kind.Name, mark.From, mark.To, mark.Note.Trim()));
        }
        return marks;
    }
}
