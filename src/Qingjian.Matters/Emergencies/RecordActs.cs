namespace Qingjian.Matters.Emergencies;

/// <summary>登记物资: the total amount of an item that has come from one place. Entered again, it replaces the earlier amount.</summary>
internal sealed class RecordSupply : EntityAction<Emergency, RecordSupply.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("物资", MaxLength = 40, Example = "例如：吸油毡")] string Name,
        [FormField("累计数量", Max = 100_000_000, Hint = "同一来源的同一物资再次登记，以新的数量为准；填0表示移除")] decimal Amount,
        [FormField("单位", MaxLength = 10, Example = "例如：箱")] string Unit,
        [FormField("来源", MaxLength = 100, Example = "例如：市应急物资库")] string From
    ) : IRequest;

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        var now = new UsedSupply(request.Name.Trim(), request.Amount, request.Unit.Trim(), request.From.Trim(), work.Now);
        var old = entity.Supplies.FirstOrDefault(each => (each.Name, each.From) == (now.Name, now.From));
        if (old is null && now.Amount == 0)
            return Task.FromResult<Refusal?>(Refusal.OfField("supply-amount", "amount", "请填写数量。"));
        entity.Supplies = [.. entity.Supplies.Where(each => each != old).Append(now).Where(each => each.Amount > 0)];
        work.AddHistory($"调用{now.From}的{now.Name}{now.Amount}{now.Unit}{(old is null ? "" : $"（原{old.Amount}{old.Unit}）")}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>演练记录: who took part, what was practised, and what the drill showed. The history keeps each wording.</summary>
internal sealed class RecordDrill : EntityAction<Emergency, RecordDrill.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("演练形式")] DrillWay Way,
        [FormField("参加单位", Picker = Picker.Units, MaxLength = 500)] string Units,
        [FormField("参加人数", Min = 1, Max = 100_000)] int People,
        [FormField("演练科目", MaxLength = 1000)] string Subjects,
        [FormField("评估和发现的问题", MaxLength = 2000)] string Findings
    ) : IRequest;

    public override Task<bool> IsOffered(Emergency entity, UnitOfWork work) => Task.FromResult(entity.Drill);

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        if (!entity.Drill)
            return Task.FromResult<Refusal?>(Refusal.Of("not-a-drill", "该事件不是演练，没有演练记录。"));
        work.AddHistory($"{(entity.DrillNotes is null ? "填写" : "更正")}演练记录：{request.Way.InChinese()}，{request.People}人参加");
        entity.DrillNotes = new(request.Way, request.Units.Trim(), request.People, request.Subjects.Trim(), request.Findings.Trim());
        work.WithReason($"参加单位：{request.Units.Trim()}；科目：{request.Subjects.Trim()}；评估：{request.Findings.Trim()}");
        return Task.FromResult<Refusal?>(null);
    }
}
