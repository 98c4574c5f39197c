using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Appraisal.Rounds;

/// <summary>发放盲样 to every station of the area that is accredited for the item. The sender's own station knows the value and does not take part.</summary>
internal static class SendBlindSamples
{
    // The smallest true value and standard deviation allowed, because errors are divided by them.
    private const decimal MinDivisor = 1 / Concentration.Max;

    internal sealed record Request(
        [FormField<BlindRound>(Example = "例如：第四季度氨氮盲样考核")] string Title,
        [FormField("项目", MaxLength = 40, Hint = "辖区内通过该项目资质认定的监测站均参加，您所在的站除外。")] string Item,
        [FormField("单位", MaxLength = 20, Example = "例如：mg/L")] string Unit,
        [FormField("标准值", Hint = "揭晓之前对所有人隐藏，也不能修改，请对照证书核对。")] decimal TrueValue,
        [FormField("报送截止日期")] DateOnly Due,
        [FormField("允许相对误差（%）", Optional = true, Hint = "和标准差二选一。")] decimal? Tolerance = null,
        [FormField("能力评定标准差", Optional = true, Hint = "填写后按z比分数评定。")] decimal? Sigma = null
    );

    internal sealed record Sent(string Id);

    public static async Task<Outcome<Sent>> Handle([Validated] Request request, AmbientDb db, Workflow<BlindRound> workflow, CancellationToken ct)
    {
        var today = db.Today;
        if (ValidateRequest(request, today) is { } fault)
            return fault;
        if (db.Caller.Division.Length >= 6)
            return Refusal.Of("blind-level", "盲样考核由市级或省级单位组织，请联系上级。");
        var accreditedLabIds = (await db.Set<AccreditedItem>().AsNoTracking().ToListAsync(ct))
            .Where(item => item.IsValidOn(today) && ItemName.IsSame(item.Name, request.Item) && item.LaboratoryId != db.Caller.OrganisationId)
            .Select(item => item.LaboratoryId)
            .ToList();
        var stations = await db.Set<Laboratory>()
            .AsNoTracking()
            .Where(each => accreditedLabIds.Contains(each.Id))
            .OrderBy(each => each.Division)
            .ToListAsync(ct);
        if (stations.Count == 0)
            return Refusal.OfField("blind-nobody", "item", "辖区内没有其他监测站通过该项目的资质认定，请更换项目，或先登记认定项目。");
        var round = new BlindRound
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Guests = NameList.Of(stations.Select(each => each.Division)),
            Title = UserInput.Line(request.Title),
            Item = UserInput.Line(request.Item),
            Unit = UserInput.Line(request.Unit),
            TrueValue = request.TrueValue,
            Tolerance = request.Tolerance,
            Sigma = request.Sigma,
            OrganiserId = db.Caller.PersonId,
            Organiser = db.Caller.Name,
            SentAt = db.Now,
            DueAt = BeijingTime.EndOf(request.Due),
            Answers = [.. stations.Select(each => new BlindAnswer(each.Id, each.Name, each.Division))],
        };
        await workflow.Commit(round, workflow.BeginCreate(round, "send", $"向{stations.Count}个监测站发放盲样", ct));
        return new Sent(round.Id);
    }

    private static Refusal? ValidateRequest(Request request, DateOnly today) =>
        request.TrueValue is < MinDivisor or > Concentration.Max ? Refusal.OfField("blind-value", "trueValue", "标准值应为正数，请对照证书填写。")
        : request is not ({ Tolerance: > 0 and <= 100, Sigma: null } or { Tolerance: null, Sigma: >= MinDivisor })
            ? Refusal.OfField("blind-rule", "tolerance", "允许相对误差（100以内）和标准差请只填一个，并且大于0。")
        : request.Due < today || request.Due > today.AddYears(1) ? Refusal.OfField("blind-due", "due", "截止日期应在今天起的一年之内，请改正。")
        : null;
}
