using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Measures.DailyFines;
using Qingjian.Cases.Measures.Preservations;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Tests.Fixtures;
using Xunit;

namespace Qingjian.Tests.Cases.Measures;

/// <summary>Measures beside a case, over HTTP through the autumn of 2026.</summary>
[Drives(
    typeof(ProposePreservation),
    typeof(ApprovePreservation),
    typeof(RefusePreservation),
    typeof(KeepEvidence),
    typeof(DisposeOfEvidence),
    typeof(ProposeSeizure),
    typeof(ApproveSeizure),
    typeof(RefuseSeizure),
    typeof(Seize),
    typeof(ExtendSeizure),
    typeof(TellTestDays),
    typeof(ApplyForRelease),
    typeof(ReportSeizure),
    typeof(UpholdSeizure),
    typeof(ReleaseSeizure),
    typeof(ReleasePart),
    typeof(HandBackPart),
    typeof(ReportBrokenSeal),
    typeof(AnnounceClaim),
    typeof(HandBack),
    typeof(OrderCurb),
    typeof(FileCurbPlan),
    typeof(FileCompletion),
    typeof(RecordHalt),
    typeof(ExtendCurb),
    typeof(FollowUpCurb),
    typeof(ReferForClosing),
    typeof(RecordClosingReply),
    typeof(EndCurb),
    typeof(PlanReinspection),
    typeof(ProposeDailyFine),
    typeof(RecountDailyFine)
)]
[Trait("run", "full")]
public sealed partial class MeasureTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly object Why = new { reason = "情况属实" };
    private static readonly object Plan = new { plan = "改造生化池", publishedAt = "厂区公告栏" };
}
