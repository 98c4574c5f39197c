using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>登记举报 that came by telephone, letter, visit or from the platform of 12345. An order of another platform is entered once.</summary>
internal static class RegisterComplaint
{
    /// <param name="Secret">The informant has asked for secrecy or a reward, so it is never sent to a language model.</param>
    internal sealed record Request(
        [FormField<Complaint>] Channel Channel,
        [FormField<Complaint>] Nuisance Kind,
        [FormField<Complaint>] string Division,
        [FormField<Complaint>] string Place,
        [FormField<Complaint>] string Text,
        [FormField<Complaint>(Optional = true, Hint = "12345等平台的工单号")] string? OuterNumber = null,
        [FormField<Complaint>(Optional = true)] DateTimeOffset? OuterDueAt = null,
        [FormField("举报人姓名", MaxLength = 50, Optional = true, Hint = "单独加密保存，查看留痕")] string? Name = null,
        [FormField("举报人电话", Phone = true, Optional = true)] string? Phone = null,
        [FormField("材料", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField<Complaint>(Optional = true, Hint = "期限自该时间起算；不填默认为当前时间")] DateTimeOffset? ReceivedAt = null,
        bool Secret = false
    );

    /// <param name="Code">For the informant, who follows it on the public site.</param>
    internal sealed record Registered(string Id, string Number, string Code);

    public static void Map(RouteGroupBuilder complaints) => complaints.MapPost("/", Handle).Requires(Permission.TakeComplaints).WithSummary("登记信访举报");

    private static async Task<Outcome<Registered>> Handle(
        [Validated] Request request,
        MattersDb db,
        ReceiveComplaint receive,
        ComplaintRules rules,
        FileStore files,
        InformantMasks masks,
        CancellationToken ct
    )
    {
        if (await files.CheckFileIds(request.FileIds, ct) is { } lacking)
            return lacking;
        var outerNumber = UserInput.Optional(request.OuterNumber);
        if (rules.All.FindFirstRefusal(new(request.Division, request.ReceivedAt ?? db.Now, request.OuterDueAt, db.Now)) is { } broken)
            return broken;
        if (await rules.Once.Check((request.Channel, outerNumber, null)) is { } known)
            return known;
        var made = await receive.Enter(
            new(
                request.Channel,
                request.Kind,
                Lasting.Unsaid,
                request.Place.Trim(),
                request.Text.Trim(),
                request.Division,
                UserInput.Text(request.Name),
                UserInput.Text(request.Phone)
            )
            {
                OuterNumber = outerNumber,
                OuterDueAt = request.OuterDueAt,
                ReceivedAt = request.ReceivedAt,
                Secret = request.Secret,
                FileIds = request.FileIds ?? [],
            },
            ct
        );
        await masks.SealFiles("complaint", made.Id, made.Number, made.FileIds, CancellationToken.None);
        return new Registered(made.Id, made.Number, made.Code);
    }
}
