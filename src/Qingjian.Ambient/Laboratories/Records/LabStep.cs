using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>A step after the analysis. No person may take two steps, and the step is refused if a calibration has since been withdrawn.</summary>
internal abstract class LabStep(IInstrumentRegister register) : EntityAction<LabSample, EmptyRequest>
{
    public override async Task<Refusal?> Guard(LabSample entity, UnitOfWork work)
    {
        if (work.Caller.IsAmong(entity.ListParticipantIds()))
            return Refusal.Of("lab-same-person", "分析、审核和签发应由不同的人担任。您已经承担了该样品的前一步，请交给其他人。");
        foreach (var day in entity.ListValidAnalyses().GroupBy(each => BeijingTime.DayOf(each.Analyst.At), each => each.Instrument.Id))
            if (
                (await register.ListInstruments(entity.LaboratoryId, day.Key, work.Cancellation)).FirstOrDefault(each =>
                    each.Unfit is not null && day.Contains(each.Id)
                ) is
                { } instrument
            )
                return Refusal.Of("lab-calibration", $"仪器{instrument.Number}在分析当天不能使用：{instrument.Unfit}。请退回重新分析。");
        return null;
    }

    protected static LabSignoff CreateSignoff(UnitOfWork work) => new(work.Caller.PersonId, work.Caller.Name, work.Now);
}
