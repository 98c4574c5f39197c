using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Where a violation is a ground on which the bureau must seize (查封办法 art 4), the officers propose a seizure or say why not, before they report. A
/// seizure that the head refused counts as explained.</summary>
internal sealed class SeizureMandate(MeasureLaw measures, SeizureLaw law) : IMandate
{
    public const string Step = "查封扣押";

    public IEnumerable<Mandate> ListMandates(Case caseFile, Penalty? penalty, IReadOnlyList<SubProcedure> procedures, DateOnly today) =>
        caseFile is { State: CaseState.Investigating, Party.Post: null }
        && !procedures.OfType<Seizure>().Any()
        && measures.On(today).Grounds.FirstOrDefault(each => IsMandatoryIn(caseFile, each, today)) is { } ground
            ?
            [
                new(
                    Step,
                    CaseText.FormatArticle(ground.Article),
                    "proposeSeizure",
                    "请提请查封扣押；属于可以不予实施的情形或已无可查封的设施、设备的，请“说明不查封扣押的理由”。"
                )
                {
                    BeforeReport = true,
                },
            ]
            : [];

    private bool IsMandatoryIn(Case caseFile, MeasureGround ground, DateOnly today) =>
        ground is { Measure: GroundFor.Seizure, Required: true } && law.On(today).Compare(ground.Id, caseFile) == SeizureGroundFit.Shown;
}

internal sealed class ForgoSeizure(CaseServices services, Mandates mandates) : Forgo(services, mandates, SeizureMandate.Step);
