namespace Qingjian.Matters.Campaigns;

/// <summary>Who allowed a campaign (国办发〔2024〕54号). The approval itself is given outside this program.</summary>
/// <param name="FromAbove">A higher body ordered the campaign, so it does not count among this bureau's own campaigns of the year.</param>
/// <param name="From">The days of the campaign when this was recorded. A later correction of them is not covered by it.</param>
internal sealed record CampaignApproval(string By, string Number, DateOnly On, bool FromAbove, DateOnly From, DateOnly Until);

/// <summary>备案 of its plan.</summary>
internal sealed record CampaignFiling(string With, DateOnly On);

/// <summary>The public notice of a campaign. It names no point, group or hour.</summary>
internal sealed record CampaignNotice(string Text, DateOnly On);

/// <summary>启动. An inspection campaign must have been approved first.</summary>
internal sealed class StartCampaign : EntityAction<Campaign, EmptyRequest>
{
    private static readonly Rule<Campaign>[] Rules =
    [
        new(
            "campaign-unapproved",
            "专项检查已经登记批准",
            "国办发〔2024〕54号",
            it => it.Approval is null && Campaign.InspectionKinds.Contains(it.Kind),
            "专项检查须经县级以上政府或实行垂直管理的上一级机关批准。请先点击“登记批准”；如由上级统一部署，请登记部署的文件。"
        ),
    ];

    public override Task<Refusal?> Guard(Campaign entity, UnitOfWork work) => Rules.Check(entity);

    public override Task<Refusal?> Execute(Campaign entity, EmptyRequest request, UnitOfWork work) => Task.FromResult<Refusal?>(null);
}

/// <summary>登记批准. Entering it again corrects the earlier entry.</summary>
internal sealed class RecordApproval(IUnits units) : EntityAction<Campaign, RecordApproval.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("批准机关", MaxLength = 60, Hint = "县级以上政府，或实行垂直管理的上一级机关")] string By,
        [FormField("批准文号", MaxLength = 60)] string Number,
        [FormField("批准日期", NotFuture = true)] DateOnly On,
        [FormField("上级统一部署的检查不计入本局当年的次数", Optional = true)] bool FromAbove = false
    ) : IRequest;

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        if (entity.Filing?.On < request.On)
            return Refusal.OfField("campaign-days", "on", "批准日期晚于已经登记的备案日期，请核对；如备案日期有误，请先重新登记备案。");
        if ((await units.LoadBook(work.Cancellation)).Find(request.By, entity.Division) is { Own: true } unit && unit.Division == entity.Division)
            return Refusal.OfField("campaign-own-approval", "by", "本机关不能批准自己的专项检查。请填写县级以上政府或上一级机关。");
        var (previous, now) = (
            entity.Approval,
            entity.Approval = new(UserInput.Line(request.By), UserInput.Line(request.Number), request.On, request.FromAbove, entity.From, entity.Until)
        );
        work.AddHistory($"{(previous is null ? "" : "更正为")}{now.By}于{BeijingTime.InChinese(now.On)}{(now.FromAbove ? "部署" : "批准")}，{now.Number}");
        return null;
    }
}

/// <summary>登记备案. Entering it again corrects the earlier entry.</summary>
internal sealed class RecordFiling : EntityAction<Campaign, RecordFiling.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("备案机关", MaxLength = 60, Example = "例如：县司法局")] string With,
        [FormField("备案日期", NotFuture = true)] DateOnly On
    ) : IRequest;

    public override Task<bool> IsOffered(Campaign entity, UnitOfWork work) => Task.FromResult(entity.Approval is not null);

    public override Task<Refusal?> Guard(Campaign entity, UnitOfWork work) => Task.FromResult(entity.CheckApproved());

    public override Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        if (request.On < entity.Approval!.On)
            return Task.FromResult<Refusal?>(Refusal.OfField("campaign-days", "on", "备案日期不能早于批准日期。"));
        var (previous, now) = (entity.Filing, entity.Filing = new(UserInput.Line(request.With), request.On));
        work.AddHistory($"{(previous is null ? "" : "更正为")}{BeijingTime.InChinese(now.On)}向{now.With}备案");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>向社会公布: the name, days, approval and this text appear on the public site. Publishing again changes the text.</summary>
internal sealed class PublishCampaign : EntityAction<Campaign, PublishCampaign.Request>
{
    internal sealed record Request(long Version, [FormField("公布的检查范围和内容", MaxLength = 2000, Hint = "请勿填写企业名单和到场的时间")] string Text)
        : IRequest;

    public override Task<bool> IsOffered(Campaign entity, UnitOfWork work) => Task.FromResult(entity.Approval is not null);

    public override Task<Refusal?> Guard(Campaign entity, UnitOfWork work) => Task.FromResult(entity.CheckApproved());

    public override Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        work.AddHistory(entity.Notice is null ? "向社会公布" : "更正公布的内容").WithReason(request.Text);
        entity.Notice = new(UserInput.Text(request.Text), entity.Notice?.On ?? work.Today);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>撤下公布.</summary>
internal sealed class UnpublishCampaign : EntityAction<Campaign, ReasonRequest>
{
    public override Task<bool> IsOffered(Campaign entity, UnitOfWork work) => Task.FromResult(entity.Notice is not null);

    public override Task<Refusal?> Guard(Campaign entity, UnitOfWork work) =>
        Task.FromResult(entity.Notice is null ? Refusal.Of("campaign-unpublished", "本次行动未公布，无需撤下。") : null);

    public override Task<Refusal?> Execute(Campaign entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Notice = null;
        return Task.FromResult<Refusal?>(null);
    }
}
