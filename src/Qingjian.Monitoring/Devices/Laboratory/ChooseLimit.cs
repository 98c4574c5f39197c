using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>选择执行标准: gives a limit to a result that has none. The choice is saved to the outlet, which is registered if the enterprise has none. For noise,
/// and at a place that has no file, it is saved with the results of that point, and can be made again. The head of enforcement
/// can replace what was saved to an outlet.</summary>
internal sealed class ChooseLimit(MonitoringDb db, OfferStandards offer, IOutletLimits outletLimits, JudgeResults judge, RejudgeResults rejudge)
{
    /// <param name="OutletId">The outlet at which the sample was taken, where the result has none; null registers the point as a new outlet.</param>
    /// <param name="Category">A category of the standard; for noise a zone.</param>
    /// <param name="Limit">In the unit of the result, in place of a standard.</param>
    internal sealed record Request(
        [FormField("排放口", Optional = true)] string? OutletId = null,
        [FormField("执行标准", Optional = true)] string? StandardNo = null,
        [FormField("类别", Optional = true)] string? Category = null,
        [FormField("限值", Optional = true, MaxLength = 30, Example = "例如：0.5或6-9")] string? Limit = null,
        [FormField("依据", Optional = true, MaxLength = 100, Example = "排污许可证编号，或标准、文件的名称和条款")] string? Reference = null,
        [FormField("依据是排污许可证", Optional = true)] bool FromPermit = false
    );

    [Signals(ManualResult.Topic)]
    public static Task<Refusal?> Handle([ById<MonitoringDb>] ManualResult result, [Validated] Request request, ChooseLimit choose, CancellationToken ct) =>
        choose.Choose(result, request, ct);

    private async Task<Refusal?> Choose(ManualResult result, Request request, CancellationToken ct)
    {
        if (result.WithdrawnAt is not null)
            return Refusal.NotFound;
        var replaced = result.OutletId.Length > 0 ? result.Verdict?.Limit : null;
        if (replaced is not null && !db.Caller.May(Permission.DispatchTasks) && !db.Caller.May(Permission.EditSources))
            return Refusal.Of("limit-registered", "该排放口已经登记了限值。如登记有误，请执法机构负责人在此处“改选执行标准”，结果会自动重新判定。");
        var choices = await offer.List(result, ct);
        var outlet = choices.Outlets.FirstOrDefault(each => each.Id == request.OutletId);
        if (outlet is null && UserInput.Optional(request.OutletId) is { } asked && asked != result.OutletId)
            return Refusal.OfField("limit-outlet", "outletId", "请选择该企业同一介质、仍在使用的排放口。");
        if (outlet?.Limit is not null)
            return await SaveToPoint(result, $"的排放口是{outlet.Name}", each => (each.OutletId, each.OutletName) = (outlet.Id, outlet.Name), ct);
        if (!ReadChoice(result, request, choices).Try(out var chosen, out var why))
            return why;

        var words = $"执行{(chosen.StandardNo is null ? $"{chosen.Reference}的限值{chosen.Limit}" : $"{chosen.StandardNo} {chosen.Category}")}";
        if (result.Medium == MeasuredMedium.Noise)
            return await SaveToPoint(result, words, each => each.Noise = each.Noise! with { Standard = chosen.StandardNo, Zone = chosen.Category }, ct);
        if (result.EnterpriseId is null)
            return await SaveToPoint(result, words, each => each.ChosenLimit = IsCoveredBy(each, result, chosen) ? chosen : each.ChosenLimit, ct);
        var place = new SampledOutlet(
            result.EnterpriseId,
            outlet?.Id ?? UserInput.Optional(result.OutletId),
            result.Point,
            JudgeResults.ToOutletMedium(result.Medium)
        )
        {
            Replaced = replaced is null ? null : new(replaced.RulePath is null ? null : replaced.Document, result.Factor, replaced.Source),
        };
        var registering = chosen.StandardNo is { } standard
            ? outletLimits.AddStandard(place, standard, chosen.Category!, choices.From, ct)
            : outletLimits.AddLimit(place, ToOwnLimit(result, chosen, choices.From), ct);
        if (!(await registering).Try(out var saved, out var refused))
            return refused;
        // The results that already belong to the outlet are judged when the change of the source is delivered.
        if (result.OutletId.Length > 0)
            return null;
        judge.ForgetLimits();
        return await SaveToPoint(result, words, each => (each.OutletId, each.OutletName) = (saved.Id, saved.Name), ct);
    }

    // A figure is for one factor. A standard also serves the other factors of the point that have no limit yet.
    private static bool IsCoveredBy(ManualResult other, ManualResult result, ChosenLimit chosen) =>
        other.Factor == result.Factor
        || (chosen.StandardNo is not null && (other.Outcome == MeasurementOutcome.NoLimit || other.ChosenLimit?.StandardNo is not null));

    private static Outcome<ChosenLimit> ReadChoice(ManualResult result, Request request, OfferStandards.Choices choices)
    {
        if (UserInput.Optional(request.Limit) is not { } typed || result.Medium == MeasuredMedium.Noise)
            return choices.Standards.Any(each => (each.StandardNo, each.Category) == (request.StandardNo, request.Category))
                ? new ChosenLimit(request.StandardNo, request.Category, Limit: null, Reference: null, FromPermit: false)
                : Refusal.OfField("limit-standard", "standardNo", $"请选择一项对{result.FactorName}规定了限值的标准，或填写限值和依据。");
        if (!UserInput.ReadBounds(typed).Try(out var bounds, out _) || bounds is not { Upper: > 0, Unit: "" } || ResultFactors.CheckLimit(bounds) is not null)
            return Refusal.OfField("limit-figure", "limit", "限值应当是大于0的数，或6-9这样的范围；单位与结果相同，不必填写。");
        return UserInput.Line(request.Reference) is { Length: > 0 } reference
            ? new ChosenLimit(StandardNo: null, Category: null, bounds.FormatFigures(), reference, request.FromPermit)
            : Refusal.OfField("limit-reference", "reference", "请填写限值的依据，如排污许可证编号，或标准的编号和表号。");
    }

    private static OwnLimit ToOwnLimit(ManualResult result, ChosenLimit chosen, DateOnly from)
    {
        var bounds = UserInput.ReadBounds(chosen.Limit!).Result();
        var period =
            bounds.Lower is not null ? LimitPeriod.Instant
            : result.Medium == MeasuredMedium.Air ? LimitPeriod.Hour
            : LimitPeriod.Day;
        var basis = chosen.FromPermit ? LimitBasis.Permit : LimitBasis.Local;
        return new(result.Factor, period, bounds.Lower, bounds.Upper, result.Unit, basis, chosen.Reference!, from, Until: null);
    }

    // Changes all results of the visit at this point, and judges them with the other results of their day.
    private async Task<Refusal?> SaveToPoint(ManualResult result, string words, Action<ManualResult> change, CancellationToken ct)
    {
        var visitId = result.GetVisitId();
        var atPoint = await db.Set<ManualResult>()
            .Where(each => each.InspectionId == visitId || each.OriginId == visitId)
            .Where(each => each.Point == result.Point && each.Medium == result.Medium && each.OutletId == "" && each.WithdrawnAt == null)
            .ToListAsync(ct);
        atPoint.ForEach(change);
        var others = await judge.LoadOthers(atPoint, [.. atPoint.Select(each => each.GetDayKey())], ct);
        var changes = await rejudge.UpdateVerdicts([.. atPoint, .. others], ct);
        var audit = new AuditRecord("manual-result.limit", "manual-result", result.Id, $"选定{result.EnterpriseName} {result.Point}{words}");
        await db.Commit(RejudgeResults.PublishChanges(audit, changes), ct);
        return null;
    }
}
