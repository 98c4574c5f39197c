namespace Qingjian.Registry.ThirdParties;

/// <summary>登记第三方机构.</summary>
internal static class RegisterThirdParty
{
    internal sealed record Request(
        [FormField("机构名称", MaxLength = 100)] string Name,
        [FormField("服务内容", Example = "环境监测、自动监控运维")] string Services,
        [FormField("统一社会信用代码", Optional = true)] string? CreditCode,
        [FormField("负责人", Optional = true)] string? Person,
        [FormField("电话", Optional = true, Phone = true)] string? Phone,
        [FormField("资质证书编号", Optional = true)] string? Qualification,
        [FormField("资质有效期至", Optional = true)] DateOnly? QualifiedUntil,
        [FormField("授权签字人和技术人员", Optional = true, MaxLength = 1000)] string? Staff
    );

    internal sealed record Made(string Id);

    public static async Task<Outcome<Made>> Handle([Validated] Request request, RegistryDb db, Workflow<ThirdParty> workflow, CancellationToken ct)
    {
        var body = new ThirdParty
        {
            Id = NewId.Make(),
            Name = "",
            Services = "",
            RegisteredAt = db.Now,
        };
        if (await ApplyForm(body, request, db, ct) is { } why)
            return why;
        await workflow.Commit(body, workflow.BeginCreate(body, "register", "登记第三方机构", ct));
        return new Made(body.Id);
    }

    /// <summary>Fills the row from a form, or returns the refusal for invalid input.</summary>
    internal static async Task<Refusal?> ApplyForm(ThirdParty row, Request form, RegistryDb db, CancellationToken ct)
    {
        string? code = null;
        if (UserInput.TextOrEmpty(form.CreditCode) is { Length: > 0 } typed)
        {
            if (!CreditCode.Read(typed).Try(out var read, out var why))
                return Refusal.OfField("third-party-code", "creditCode", $"{why.Message}；没有的可以不填。");
            code = read.Code.Value;
        }
        var key = UserInput.NameKey(form.Name);
        await db.ClaimUnique(["third party", key], ct);
        if ((await db.ThirdParties.Where(each => each.Id != row.Id).Select(each => each.Name).ToListAsync(ct)).Exists(name => UserInput.NameKey(name) == key))
            return Refusal.OfField("third-party-double", "name", $"“{form.Name.Trim()}”已经登记，请勿重复登记。");
        if (row.Name.Length > 0 && UserInput.NameKey(row.Name) != key)
            row.FormerNames = [.. row.FormerNames, row.Name];
        (row.Name, row.Services, row.CreditCode) = (form.Name.Trim(), form.Services.Trim(), code);
        (row.Person, row.Phone, row.Staff) = (UserInput.Text(form.Person), PersonalText.ResolveMasked(form.Phone, row.Phone), UserInput.Text(form.Staff));
        (row.Qualification, row.QualifiedUntil) = (UserInput.Text(form.Qualification), form.QualifiedUntil);
        return null;
    }
}

/// <summary>修改登记内容.</summary>
internal sealed class EditThirdParty(RegistryDb db) : EntityAction<ThirdParty, EditThirdParty.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("机构名称", MaxLength = 100)] string Name,
        [FormField("服务内容", Example = "环境监测、自动监控运维")] string Services,
        [FormField("统一社会信用代码", Optional = true)] string? CreditCode,
        [FormField("负责人", Optional = true)] string? Person,
        [FormField("电话", Optional = true, Phone = true)] string? Phone,
        [FormField("资质证书编号", Optional = true)] string? Qualification,
        [FormField("资质有效期至", Optional = true)] DateOnly? QualifiedUntil,
        [FormField("授权签字人和技术人员", Optional = true, MaxLength = 1000)] string? Staff
    ) : IRequest;

    public override Task<Refusal?> Execute(ThirdParty entity, Request request, UnitOfWork work) =>
        RegisterThirdParty.ApplyForm(
            entity,
            new(
                request.Name,
                request.Services,
                request.CreditCode,
                request.Person,
                request.Phone,
                request.Qualification,
                request.QualifiedUntil,
                request.Staff
            ),
            db,
            work.Cancellation
        );
}

/// <summary>列入禁入, until a day.</summary>
internal sealed class BarThirdParty : EntityAction<ThirdParty, BarThirdParty.Request>
{
    internal sealed record Request(long Version, [FormField("事由", MaxLength = 500)] string Reason, [FormField("禁入至")] DateOnly Until)
        : IRequest,
            IHasReason;

    public override Task<Refusal?> Execute(ThirdParty entity, Request request, UnitOfWork work)
    {
        if (request.Until < work.Today)
            return Task.FromResult<Refusal?>(Refusal.OfField("third-party-until", "until", "禁入截止日期已过，请改正。"));
        (entity.BarredOn, entity.BarredUntil, entity.BarredFor) = (work.Today, request.Until, request.Reason.Trim());
        work.AddHistory($"禁入至{request.Until:yyyy年M月d日}");
        return Task.FromResult<Refusal?>(null);
    }
}
