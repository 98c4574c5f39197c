using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>签发: the report goes out in the name of the station's organisation, and the results of a site become its values.</summary>
[Issues("LAB-REPORT")]
internal sealed class SignLabReport(IInstrumentRegister register, AmbientDb db, IOfficers officers, SiteResults results) : LabStep(register)
{
    public override async Task<Refusal?> Not(LabSample thing, Work work) => await results.Bar(thing, work.Cancellation) ?? await base.Not(thing, work);

    public override async Task<Refusal?> Do(LabSample thing, Plain ask, Work work)
    {
        var certificate = await db.Set<Laboratory>().Where(each => each.Id == thing.LaboratoryId).Select(each => each.Certificate).FirstAsync(work.Cancellation);
        var agency = await officers.Organisation(thing.LaboratoryId, work.Cancellation) is { DocumentPrefix.Length: > 0 } card
            ? new Agency(card.Id, card.Name, card.ShortName, card.Division, card.DocumentPrefix, card.Address, card.Phone)
            : null;
        var (signature, before) = (HandOf(work), thing.Reports is [.., var last] ? last : null);
        var paper = await work.Issue("LAB-REPORT", head => LabReportWords.Of(thing, certificate, signature, before, head), agency, correctsId: before?.PaperId);
        var apart = await results.Enter(thing, work.Cancellation);
        var places = thing.Analyses.Index().Where(each => each.Item.Struck is null).Select(each => each.Index);
        thing.Reports = [.. thing.Reports, new(paper.Id, paper.Number ?? "", [.. places], thing.Review!, signature)];
        work.Say($"签发报告{paper.Number}").Because(apart);
        return null;
    }
}
