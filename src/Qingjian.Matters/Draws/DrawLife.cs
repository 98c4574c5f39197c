using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using static Qingjian.Matters.Draws.DrawState;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Draws;

/// <summary>Nobody draws twice: once the value is confirmed, no act leads back.</summary>
internal static class DrawLife
{
    public static readonly Life<Draw, DrawState> Table = new Life<Draw, DrawState>("draw", "抽查")
        .Act<EnterValue, EnterValue.Request>("enter", "录入公开数", Duty.TriageClues, From(Sealed).To(Entered))
        .Act<RunDraw, EnterValue.Request>("draw", "复核并抽取", Duty.TriageClues, From(Entered).To(Drawn))
        .Act<Reasoned>("retype", "退回重录", Duty.TriageClues, From(Entered).To(Sealed))
        .Act<VoidDraw, Reasoned>("void", "作废", Duty.DispatchTasks, From(Sealed, Entered).To(Voided))
        .Act<PublishDraw, Plain>("publish", "公开", Duty.DispatchTasks, From(Drawn).To(Published))
        .House<VoidDraw, Reasoned>("lapse", "逾期作废", From(Drawn).To(Voided));
}
