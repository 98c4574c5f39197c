using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Platform.Messaging.Live;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>提醒: tells the colleagues for whom the caller's matters wait. They see it in 我的待办, and each gets one outside message with only the count.</summary>
internal sealed class RemindColleagues(PlatformDb db, StoredInbox inbox, NextSteps steps, ReadReminders reminders, LiveSignals live)
{
    public static readonly MessageKind Kind = AnnounceWork.DefineKind("work.reminder", "同事提醒", "同事提醒您办理{编号}事项");

    /// <param name="Ids">Lines of the caller's box 等待他人.</param>
    internal sealed record Request([FormField("事项")] IReadOnlyList<string> Ids);

    /// <param name="Said">Who was reminded, and why some matters were left out.</param>
    internal sealed record Answer(int Reminded, string Said);

    public static Task<Outcome<Answer>> Handle([Validated] Request request, RemindColleagues remind, CancellationToken ct) => remind.Send(request.Ids, ct);

    private async Task<Outcome<Answer>> Send(IReadOnlyList<string> asked, CancellationToken ct)
    {
        var waiting = (await inbox.Read(InboxBox.Waiting, kind: null, WholeInbox.DeepestRow, ct)).Items.Select(item => item.Id).Intersect(asked).ToList();
        var awaited = (await steps.Load(waiting, ct)).FindColleagues(db.Caller, db.Now).Values;
        // Complaints that were joined wait for the same step of one task.
        var turns = awaited.DistinctBy(each => each.Entry.ObjectId).ToList();
        var remindedToday = await reminders.FindRemindedToday(turns.Select(each => each.Entry.ObjectId), ct);
        turns.RemoveAll(each => remindedToday.Contains(each.Entry.ObjectId));
        var withoutColleague = asked.Distinct().Count() - awaited.Count;
        var leftOut =
            (remindedToday.Count > 0 ? $"{remindedToday.Count}件今天已提醒过，每件每天只提醒一次。" : "")
            + (withoutColleague > 0 ? $"{withoutColleague}件目前不在等待同事办理，未提醒。" : "");
        if (turns.Count == 0)
            return Refusal.Of("nobody-to-remind", leftOut.Length > 0 ? leftOut : "请选择需要提醒的事项。");

        db.AddRange(turns.Select(ToReminder));
        var posts = turns.SelectMany(each => each.Posts).ToList();
        var names = string.Join('、', posts.DistinctBy(post => post.PersonId).Select(post => post.Name));
        var audit = new AuditRecord("work.remind", "person", db.Caller.PersonId, $"提醒同事办理{turns.Count}件事项");
        foreach (var same in posts.GroupBy(post => post.PostId))
            audit = audit.Publish(
                new OutsideNotice(Kind.Code, "", $"{same.Count()}件", same.First().DivisionCode, EnterpriseId: null, []) { PostId = same.Key, Path = "/inbox" }
            );
        await db.Commit(audit, ct);
        live.Raise("inbox");
        return new Answer(turns.Count, $"已提醒{names}办理{turns.Count}件事项。{leftOut}");
    }

    private Reminder ToReminder(AwaitedColleagues turn) =>
        new()
        {
            Id = Reminder.IdOf(turn.Entry.ObjectId, db.Today),
            ObjectId = turn.Entry.ObjectId,
            Step = turn.Entry.Step,
            People = NameList.Of([.. turn.Posts.Select(post => post.PersonId).Distinct()]),
            ByName = db.Caller.Name,
            At = db.Now,
        };
}
