using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>录入分析: the analyst enters one item. Entering an item again strikes out its earlier analysis.</summary>
internal sealed class AnalyseSample(AmbientDb db, LaboratoryLaw law, IInstrumentRegister register, FileStore files, SiteResults results)
    : EntityAction<LabSample, AnalyseSample.Request>
{
    // The smallest spike allowed, because the recovery is divided by the spike.
    private const decimal MinSpike = 1 / Concentration.Max;

    internal sealed record Request(
        long Version,
        [FormField("项目", MaxLength = 40)] string Item,
        [FormField("仪器")] string InstrumentId,
        [FormField("分析时间")] DateTimeOffset At,
        [FormField("测定值", Hint = "按资质认定项目的单位填写；低于检出限的照填读数。")] decimal Value,
        [FormField("原始记录")] IReadOnlyList<string> FileIds,
        [FormField("方法", Optional = true, MaxLength = 120, Hint = "如该项目只认定了一种方法，可以不选。")] string? Method = null,
        [FormField("空白值", Optional = true)] decimal? Blank = null,
        [FormField("平行样测定值", Optional = true, Hint = "如做了平行样，以两次的均值报出。")] decimal? Duplicate = null,
        [FormField("加标量", Optional = true, Hint = "折算为样品中增加的浓度。")] decimal? SpikeAdded = null,
        [FormField("加标后测定值", Optional = true)] decimal? SpikeFound = null,
        [FormField("重新录入的原因", Optional = true, Hint = "该项目已有结果时必须填写，原来的记录仍然保留。")] string? Why = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(LabSample entity, Request request, UnitOfWork work)
    {
        if ((ValidateRequest(entity, request, work.Now) ?? await files.CheckFileIds(request.FileIds, work.Cancellation)) is { } fault)
            return fault;
        var day = BeijingTime.DayOf(request.At);
        if (!(await FindAccreditedItem(entity, request, day, work.Cancellation)).Try(out var item, out var why))
            return why;
        if (item.Unit.Length == 0 && !ItemName.IsSame(item.Name, "pH"))
            return Refusal.OfField("lab-unit", "item", $"认定项目{item.Name}未登记单位。请先在监测站页面补登单位；没有单位的项目填写“无量纲”。");
        foreach (var (field, reading) in new[] { ("value", request.Value), ("duplicate", request.Duplicate) })
            if (await results.CheckPlausible(entity, item, field, reading, work.Cancellation) is { } impossible)
                return impossible;
        if (
            (await register.ListInstruments(entity.LaboratoryId, day, work.Cancellation)).FirstOrDefault(each => each.Id == request.InstrumentId)
            is not { } used
        )
            return Refusal.OfField("lab-instrument", "instrumentId", $"请选择{entity.LaboratoryName}装备台账中的仪器。");
        if (used.Unfit is { } unfit)
            return Refusal.OfField("lab-calibration", "instrumentId", $"仪器{used.Number}在分析当天不能使用：{unfit}。请换用合格的仪器重新分析。");
        var controls = new LabControls(law.Controls(day).Body, item);
        var result = controls.CalculateResult(request.Value, request.Duplicate);
        LabControl?[] controlResults =
        [
            request.Blank is { } blank ? controls.JudgeBlank(blank) : null,
            request.Duplicate is { } other ? controls.JudgeDuplicate(request.Value, other) : null,
            request is { SpikeAdded: { } added, SpikeFound: { } found } ? controls.JudgeSpike(result, added, found) : null,
        ];
        var analysis = new LabAnalysis(
            item.Name,
            item.Method,
            item.ValidUntil,
            item.Unit,
            item.DetectionLimit,
            request.Value,
            result,
            new(used.Id, used.Number, $"{used.KindName} {used.Model}", used.Certificate, used.CalibratedUntil),
            new(work.Caller.PersonId, work.Caller.Name, request.At),
            controls.HoldingHours,
            (request.At - entity.TakenAt).TotalHours > controls.HoldingHours,
            [.. controlResults.OfType<LabControl>()],
            [.. request.FileIds.Distinct()]
        );
        entity.Strike(item.Name, request.Why ?? "", work);
        entity.Analyses = [.. entity.Analyses, analysis];
        work.AddHistory($"录入{item.Name} {analysis.FormatResult()} {item.Unit}".Trim()).WithReason(request.Why).AddEvidenceDetail(analysis);
        return null;
    }

    private static Refusal? ValidateRequest(LabSample sample, Request request, DateTimeOffset now)
    {
        if (request.At > now + ReceiveLabSample.TimeTolerance || request.At < sample.ReceivedAt - ReceiveLabSample.TimeTolerance)
            return Refusal.OfField("lab-time", "at", "分析时间不得早于接收样品的时间，不得晚于当前时间，请核对。");
        if (request.SpikeAdded is null != request.SpikeFound is null || request.SpikeAdded < MinSpike)
            return Refusal.OfField("lab-spike", "spikeAdded", "加标量应大于0，并且和加标后测定值一起填写。");
        if (UserInput.Text(request.Why).Length == 0 && sample.ListValidAnalyses().Exists(each => ItemName.IsSame(each.Item, request.Item)))
            return Refusal.OfField("lab-again", "why", "该项目已有结果，请填写重新录入的原因。");
        return Concentration.Validate("value", request.Value)
            ?? Concentration.Validate("blank", request.Blank)
            ?? Concentration.Validate("duplicate", request.Duplicate)
            ?? Concentration.Validate("spikeAdded", request.SpikeAdded)
            ?? Concentration.Validate("spikeFound", request.SpikeFound);
    }

    private async Task<Outcome<AccreditedItem>> FindAccreditedItem(LabSample sample, Request request, DateOnly day, CancellationToken ct)
    {
        var all = db.Set<AccreditedItem>().AsNoTracking().Where(each => each.LaboratoryId == sample.LaboratoryId && each.Matrix == sample.Matrix);
        var itemsOfName = (await all.ToListAsync(ct)).FindAll(each => ItemName.IsSame(each.Name, request.Item));
        if (itemsOfName is not [{ Name: var name }, ..])
            return Refusal.OfField(
                "lab-item",
                "item",
                $"{sample.Matrix.InChinese()}中的{UserInput.Line(request.Item)}不在{sample.LaboratoryName}的资质认定范围内，请交有资质的实验室分析。"
            );
        var (method, methods) = (UserInput.NameKey(request.Method ?? ""), string.Join("；", itemsOfName.Select(each => each.Method)));
        var itemsOfMethod = itemsOfName.FindAll(each => method.Length == 0 || UserInput.NameKey(each.Method) == method);
        if (itemsOfMethod.Count == 0)
            return Refusal.OfField("lab-method", "method", $"该方法不在{name}的资质认定范围内。认定的方法是：{methods}。");
        return itemsOfMethod.FindAll(each => each.IsValidOn(day)) switch
        {
            [var item] => item,
            [] => Refusal.OfField("lab-accreditation", "item", $"{name}的资质认定在{BeijingTime.InChinese(day)}不在有效期内；如已经换证，请先登记新的有效期。"),
            _ => Refusal.OfField("lab-method", "method", $"{name}认定了多种方法，请选择所用的一种：{methods}。"),
        };
    }
}
