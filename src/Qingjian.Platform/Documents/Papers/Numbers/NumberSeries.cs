using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>The series of the caller's agency in this year: how far each has come, whether a number is missing, and its form.</summary>
internal static class NumberSeries
{
    /// <param name="Kind">Word of the series.</param>
    /// <param name="Papers">Titles that share it.</param>
    /// <param name="Last">Highest number given this year, here or before.</param>
    /// <param name="Missing">How many numbers the register lacks between those issued elsewhere and the last.</param>
    /// <param name="Next">The next number as it will be printed.</param>
    internal sealed record Series(string Kind, string Papers, int Last, int Cancelled, int Missing, string Lead, bool Padded, string Next);

    internal sealed record Request(
        string Kind,
        [FormField("代字", MaxLength = 20, Hint = "年份之前的全部文字", Example = "例如：豫0185环罚决字")] string Lead,
        [FormField("序号补足三位（019号）")] bool Padded
    );

    public static void Map(RouteGroupBuilder numbers)
    {
        numbers.MapGet("/series", List).Requires(ReadPaper.Reads).WithSummary("本机关今年的文号序列");
        numbers.MapPost("/series", Change).Requires(Permission.LegalReview).WithSummary("设置文号格式");
    }

    private static async Task<Ok<List<Series>>> List(PlatformDb db, OwnAgency ownAgency, NumberBook book, CancellationToken ct)
    {
        List<Series> all = [];
        if (await ownAgency.Find(ct) is not { } agency)
            return TypedResults.Ok(all);
        var year = ownAgency.Today.Year;
        foreach (var series in await book.ListSeries(db, agency, ct))
        {
            var (kind, lastUsed) = (series.Kind, series.Used);
            var given = db.Set<PaperNumber>().Where(n => n.Division == agency.Division && n.Year == year && n.Kind == kind);
            var (cancelled, countAbove) =
                series.Given == 0
                    ? (0, 0)
                    : (await given.CountAsync(n => n.CancelledReason != null, ct), await given.CountAsync(n => n.Sequence > lastUsed, ct));
            var last = Math.Max(lastUsed, series.Given);
            all.Add(new(kind, series.Papers, last, cancelled, last - lastUsed - countAbove, series.Lead, series.Padded, series.Next));
        }
        return TypedResults.Ok<List<Series>>([.. all.OrderByDescending(each => each.Last)]);
    }

    private static async Task<Refusal?> Change(Request request, PlatformDb db, OwnAgency ownAgency, NumberBook book, CancellationToken ct)
    {
        if (await ownAgency.Find(ct) is not { } agency)
            return OwnAgency.NoAgency;
        if ((ownAgency.CheckMayManage(agency) ?? FormFields.Validate(request)) is { } fault)
            return fault;
        var all = await book.ListSeries(db, agency, ct);
        if (!all.Exists(each => each.Kind == request.Kind))
            return Refusal.NotFound;
        var (lead, kind, division) = (request.Lead.Trim(), request.Kind, agency.Division);
        if (await NumberBook.ChangeForm(db, agency, all, kind, lead, request.Padded, "lead", ct) is { } refusal)
            return refusal;
        var form = new
        {
            division,
            kind,
            lead,
            request.Padded,
        };
        await db.Commit(new AuditRecord("template.number", "template", division, $"“{kind}”字文号的代字改为{lead}").AddEvidence("config", form), ct);
        return null;
    }
}
