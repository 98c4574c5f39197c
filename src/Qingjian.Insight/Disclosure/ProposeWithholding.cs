namespace Qingjian.Insight.Disclosure;

/// <summary>The grounds of 办法30 art 63, and no others.</summary>
internal enum WithholdingGround
{
    [Label("涉及国家秘密")]
    StateSecret,

    [Label("法律、行政法规禁止公开")]
    Forbidden,

    [Label("可能危及国家安全")]
    NationalSecurity,

    [Label("可能危及公共安全")]
    PublicSecurity,

    [Label("可能危及经济安全")]
    EconomicSecurity,

    [Label("可能危及社会稳定")]
    SocialStability,
}

/// <summary>提请不予公开 (办法30 art 63). The time to publish runs on until a head has agreed.</summary>
internal sealed class ProposeWithholding : EntityAction<Publication, ProposeWithholding.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("情形", Hint = "限于《生态环境行政处罚办法》第六十三条所列情形；商业秘密和个人隐私隐去后仍应公开。")] WithholdingGround? Ground,
        [FormField("理由", MaxLength = 500, Hint = "请勿写入涉密内容本身。")] string Reason
    ) : IRequest, IHasReason;

    public override Task<bool> IsOffered(Publication entity, UnitOfWork work) => Task.FromResult(entity.FellOn is null);

    public override Task<Refusal?> Guard(Publication entity, UnitOfWork work) => Task.FromResult(entity.CheckStillInForce());

    public override Refusal? StateRefusal(Publication entity) =>
        entity.State == PublicationState.Published ? Refusal.Of("publication-state", "决定已经公开，请先撤回公开，再提请不予公开。") : null;

    public override Task<Refusal?> Execute(Publication entity, Request request, UnitOfWork work)
    {
        (entity.WithheldFor, entity.WithheldReason, entity.WithheldAskedBy) = (request.Ground, request.Reason.Trim(), work.Caller.PersonId);
        work.AddHistory($"提请不予公开：{request.Ground!.Value.InChinese()}");
        return Task.FromResult<Refusal?>(null);
    }
}
