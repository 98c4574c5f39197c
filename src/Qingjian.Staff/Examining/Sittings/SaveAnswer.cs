using Qingjian.Staff.Examining.Exams;

namespace Qingjian.Staff.Examining.Sittings;

/// <summary>Saves one answer as it is entered. It is a draft and leaves no audit record; handing in does.</summary>
internal static class SaveAnswer
{
    private const int MaxAnswerLength = 5000;

    internal sealed record Request(string Text, long Turn);

    public static async Task<Refusal?> Handle(string id, int place, Request request, StaffDb db, AnswerWriter writer, Candidacy candidacy, CancellationToken ct)
    {
        if (request.Text.Length > MaxAnswerLength)
            return Refusal.Of("sitting-long", $"一道题的作答不超过{MaxAnswerLength}个字，请删减。");
        if (place < 0 || !id.All(char.IsAsciiHexDigit))
            return Refusal.NotFound;
        var answer = new DraftAnswer
        {
            SittingId = id,
            Place = place,
            Text = request.Text,
            Turn = request.Turn,
        };
        if (await writer.Save(answer, db.Caller.PersonId, db.Now))
            return null;
        return await candidacy.Sittings.AnyAsync(s => s.Id == id && s.Length > place, ct)
            ? Refusal.Of("sitting-over", "已经交卷或时间已到，该题的改动未保存；此前保存的作答均有效。")
            : Refusal.NotFound;
    }
}
