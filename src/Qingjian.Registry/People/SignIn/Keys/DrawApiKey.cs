namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>领取密钥, once for each issue or rotation. One administrator grants the rights and another draws the secret: neither gets a key by himself.</summary>
internal sealed class DrawApiKey : EntityAction<ApiKey, DrawApiKey.Request>
{
    internal sealed record Request(long Version, [FormField("接收方", MaxLength = 100, Hint = "密钥只显示一次，请做好保存准备后再领取")] string Receiver)
        : IRequest;

    /// <param name="Secret">The secret, which is shown only this once.</param>
    internal sealed record Drawn(string Id, string Secret);

    public override Task<Refusal?> Guard(ApiKey entity, UnitOfWork work) =>
        Task.FromResult(entity.AwaitsDrawing ? null : Refusal.Of("key-drawn", "密钥已经领取。如需新密钥，请安全管理员先轮换。"));

    public override Task<Refusal?> Execute(ApiKey entity, Request request, UnitOfWork work)
    {
        entity.MakeSecret();
        work.AddHistory($"领取密钥，尾号{entity.Ending}").WithReason($"交给{UserInput.Line(request.Receiver)}");
        return Task.FromResult<Refusal?>(null);
    }
}
