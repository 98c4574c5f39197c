using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Staff.Examining.Exams;

/// <summary>An examination is in the inbox of everybody who may sit it, until he begins. With stored inbox entries, each candidate's start would have to write
/// the examination's row.</summary>
internal sealed class ExamInbox(StaffDb db, Candidacy candidacy) : IInboxSource
{
    public IReadOnlyList<string> Kinds { get; } = ["考试"];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.ReadPeople))
            return InboxSlice.Empty;
        var waiting = (await candidacy.ListOpenExams(ct)).Where(each => !each.Begun).Select(each => each.Exam).ToList();
        return new(
            [
                .. waiting
                    .Take(max)
                    .Select(e => new InboxItem(
                        "考试",
                        e.Id,
                        e.Title,
                        "参加考试",
                        e.Award.Title,
                        e.OpensAt < db.Now ? e.OpensAt : db.Now,
                        e.ClosesAt,
                        e.State.InChinese(),
                        $"/exams/{e.Id}"
                    )),
            ],
            waiting.Count
        );
    }
}
