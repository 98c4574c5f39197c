using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;

namespace Qingjian.Staff.Careers.Exemptions;

internal static class ListExemptions
{
    internal sealed record Row(
        string Id,
        string Division,
        [Shows("编号")] string Number,
        [Shows("状态")] ExemptionState State,
        [Shows("申请人")] string PersonName,
        [Shows("事项", Paragraph = true)] string Matter,
        [Shows("申请时间")] DateTimeOffset AppliedAt,
        [Shows("相关编号", Hidden = true)] string Reference,
        [Shows("履职情况", Paragraph = true, Hidden = true)] string Diligence,
        [Shows("核查情况", Paragraph = true, Hidden = true)] string? Findings,
        [Shows("核查建议", Hidden = true)] ExemptionResult? Advice,
        [Shows("认定的依据和理由", Paragraph = true, Hidden = true)] string? Grounds
    );

    public static readonly Register<Exemption, Row> Register = new("尽职免责", Duty.ReadPeople, e => e.AppliedAt);
}
