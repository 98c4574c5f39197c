using static Qingjian.Platform.Lives.Way;
using static Qingjian.Staff.Careers.Exemptions.ExemptionState;

namespace Qingjian.Staff.Careers.Exemptions;

/// <summary>The officer applies, the legal office looks into it, a leader finds.</summary>
internal static class ExemptionLife
{
    public static readonly Life<Exemption, ExemptionState> Table = new Life<Exemption, ExemptionState>("exemption", "尽职免责申请")
        .Act<ReviewExemption, ReviewExemption.Request>("review", "核查", Permission.LegalReview, From(Applied).To(Reviewed))
        .Act<DecideExemption, DecideExemption.Request>("decide", "认定", Permission.DecideCases, From(Reviewed).To(Exempted).Or(Lessened, Denied))
        .Act<EmptyRequest>("withdraw", "撤回", Permission.HandleTasks, From(Applied, Reviewed).To(Withdrawn), not: (exemption, caller) =>
            caller.Is(exemption.PersonId) ? null : Refusal.OfCaller("not-applicant", "申请只能由申请人撤回。")
        );
}
