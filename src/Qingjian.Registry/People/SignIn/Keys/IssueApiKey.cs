using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People.SignIn.Keys;

/// <summary>签发接口密钥. A key's name, permissions and area never change: other rights need another key.</summary>
internal static class IssueApiKey
{
    /// <param name="Networks">From where it may be used, with commas between; null for anywhere.</param>
    internal sealed record Request(
        [FormField("对方系统", MaxLength = 50, Hint = "其操作以该名称记入审计", Example = "例如：市大数据平台")] string Name,
        [FormField<ApiKey>(Hint = "到期、轮换时的联系人", Example = "例如：市数据局运维科 刘工")] string Contact,
        [FormField("权限", Hint = "检查、审核、审批和决定须由工作人员办理，不能授予密钥。")] IReadOnlyList<Permission> Duties,
        [FormField("数据范围")] string Division,
        [FormField("有效期至")] DateOnly LastDay,
        string? Networks = null,
        int PerMinute = 600,
        int PerDay = 100_000
    );

    internal sealed record Issued(string Id);

    public static async Task<Outcome<Issued>> Handle(
        [Validated] Request request,
        RegistryDb db,
        Workflow<ApiKey> workflow,
        IDivisions divisions,
        CancellationToken ct
    )
    {
        if (!request.Duties.All(KeyRights.Offered.Contains))
            return Refusal.OfField("key-duty", "duties", "检查、审核、审批、决定和系统管理须由工作人员办理，不能授予接口密钥。请只选列出的权限。");
        var isCallersDivision = request.Division == db.Caller.DivisionCode;
        if (!isCallersDivision && (!request.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal) || divisions.Find(request.Division) is null))
            return Refusal.OfField("key-area", "division", "数据范围须是您管辖的地区或其下级，请重新选择。");
        var key = new ApiKey
        {
            Id = NewId.Make(),
            Division = request.Division,
            Name = UserInput.Line(request.Name),
            Contact = UserInput.Line(request.Contact),
            Duties = [.. KeyRights.Offered.Intersect(request.Duties)],
            IssuedAt = db.Now,
        };
        if (
            (RenewApiKey.SetLastDay(key, request.LastDay, db.Today) ?? LimitApiKey.SetLimits(key, request.Networks, request.PerMinute, request.PerDay)) is
            { } why
        )
            return why;
        key.AwaitDrawing();
        var work = workflow.BeginCreate(key, "issue", "签发，待系统管理员领取", ct);
        await workflow.Commit(key, work.WithReason($"{divisions.NameOf(key.Division)}：{string.Join('；', key.Duties.Select(KeyRights.DescribeRight))}"));
        return new Issued(key.Id);
    }
}
