using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>An article that says 责令限制生产、停产整治 without 可以 requires one of the two in the penalty, or a reason for omitting it.</summary>
internal sealed class ForgoCurb(CaseServices services, Mandates mandates) : Forgo(services, mandates, OrderedPenalties.Curb);
