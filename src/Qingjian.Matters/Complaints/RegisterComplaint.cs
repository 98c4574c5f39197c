using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>登记举报 that came by telephone, letter, visit or from the platform of 12345. An order of another platform is entered once.</summary>
internal static class RegisterComplaint
{
    // The clock of an office computer may be ahead.
    private static readonly TimeSpan ClockSlack = TimeSpan.FromMinutes(10);

    /// <param name="Secret">The informant has asked for secrecy or a reward, so it is never sent to a language model.</param>
    internal sealed record Request(
        [Asks<Complaint>] Channel Channel,
        [Asks<Complaint>] Nuisance Kind,
        [Asks<Complaint>] string Division,
        [Asks<Complaint>] string Place,
        [Asks<Complaint>] string Text,
        [Asks<Complaint>(Optional = true, Hint = "12345等平台的工单号")] string? OuterNumber = null,
        [Asks<Complaint>(Optional = true)] DateTimeOffset? OuterDueAt = null,
        [Asks("举报人姓名", Most = 50, Optional = true, Hint = "单独加密保存，查看留痕")] string? Name = null,
        [Asks("举报人电话", Phone = true, Optional = true)] string? Phone = null,
        [Asks("材料", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [Asks<Complaint>(Optional = true, Hint = "期限从这时起算；不填为现在")] DateTimeOffset? ReceivedAt = null,
        bool Secret = false
    );

    /// <param name="Code">For the informant, who follows it on the public site.</param>
    internal sealed record Registered(string Id, string Number, string Code);

    public static void Map(RouteGroupBuilder complaints) => complaints.MapPost("/", Handle).Requires(Duty.TriageClues);

    private static async Task<Results<Ok<Registered>, ProblemHttpResult>> Handle(
        Request request,
        MattersDb db,
        ReceiveComplaint receive,
        FileStore files,
        InformantMasks masks,
        CancellationToken stop
    )
    {
        if (AskedFields.Fault(request) is { } fault)
            return fault.ToProblem();
        if (await files.Lacking(request.FileIds, stop) is { } lacking)
            return lacking.ToProblem();
        if (!request.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) || await receive.DeskOf(request.Division, stop) is null)
            return Refusal.OfField("complaint-elsewhere", "division", "所选区县不在您的管辖范围内。").ToProblem();
        if (request.ReceivedAt > db.Now + ClockSlack || request.ReceivedAt < db.Now.AddYears(-1))
            return Refusal
                .OfField("complaint-received", "receivedAt", "收到时间应在一年以内，不能晚于现在。更早办结的，请用“已办结的信访举报”导入。")
                .ToProblem();
        var received = request.ReceivedAt < db.Now ? request.ReceivedAt.Value : db.Now;
        // An order may be overdue when it comes, but not by half a year.
        if (request.OuterDueAt < received.AddMonths(-6))
            return Refusal.OfField("complaint-outer-due", "outerDueAt", "来源平台的期限比收到时间早了半年以上，请核对年份。").ToProblem();
        var outer = Typed.Text(request.OuterNumber) is { Length: > 0 } number ? number : null;
        if (
            outer is not null
            && await db.Set<Complaint>().FirstOrDefaultAsync(each => each.OuterNumber == outer && each.Channel == request.Channel, stop) is { } known
        )
            return Refusal.OfField("complaint-known", "outerNumber", $"这个工单已经登记为{known.Number}。").ToProblem();
        var made = await receive.Enter(
            new(
                request.Channel,
                request.Kind,
                Lasting.Unsaid,
                request.Place.Trim(),
                request.Text.Trim(),
                request.Division,
                Typed.Text(request.Name),
                Typed.Text(request.Phone)
            )
            {
                OuterNumber = outer,
                OuterDueAt = request.OuterDueAt,
                ReceivedAt = received,
                Secret = request.Secret,
                FileIds = request.FileIds ?? [],
            },
            stop
        );
        await masks.SealFiles("complaint", made.Id, made.Number, made.FileIds, CancellationToken.None);
        return TypedResults.Ok(new Registered(made.Id, made.Number, made.Code));
    }
}
