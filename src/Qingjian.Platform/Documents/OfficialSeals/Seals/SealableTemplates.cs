using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Papers.Templates;
using Qingjian.Platform.Documents.Stamping;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>An issued paper never changes, so an agency learns beforehand that papers on one of its templates could not be stamped.</summary>
internal sealed class SealableTemplates(PlatformDb db, IAgencies agencies, OwnAgency ownAgency, PdfConverter converter) : ITemplateCheck
{
    /// <summary>For a template that is put in force while a seal is in use.</summary>
    public async Task<Refusal?> Check(PaperTemplate template, Agency agency, CancellationToken ct)
    {
        var seals = db.Set<OfficialSeal>().AsNoTracking().Where(each => each.Division == agency.Division && each.State == OfficialSealState.InUse);
        return await seals.OrderBy(each => each.Id).FirstOrDefaultAsync(ct) is { } seal ? await FindFirstFault([template], agency, seal, ct) : null;
    }

    /// <summary>For a seal that is put in use while templates are in force.</summary>
    public async Task<Refusal?> Check(OfficialSeal seal, CancellationToken ct)
    {
        var inForce = db.Set<PaperTemplate>().AsNoTracking().Where(each => each.Division == seal.Division && each.InForce).OrderBy(each => each.Code);
        return await agencies.FindForDivision(seal.Division, ct) is { } agency ? await FindFirstFault(await inForce.ToListAsync(ct), agency, seal, ct) : null;
    }

    private async Task<Refusal?> FindFirstFault(List<PaperTemplate> templates, Agency agency, OfficialSeal seal, CancellationToken ct)
    {
        var samples = (
            from template in templates
            join kind in ownAgency.ListTemplateKinds(agency) on template.Code equals kind.Code
            where !RecordTemplates.Codes.Contains(kind.Code)
            select (kind.Name, template.Edition, kind.BuildSample(template.Docx, template.Setup, db.Now, check: null).Docx)
        ).ToList();
        if (!(await converter.Convert(samples.ConvertAll(sample => sample.Docx), ct)).Try(out var printed, out var why))
            return why;
        samples.ForEach(sample => converter.Forget(sample.Docx));
        foreach (var (sample, pdf) in samples.Zip(printed))
            if (!PaperSealer.Check(pdf, new(seal.Picture, seal.Millimetres), agency.Name).Try(out _, out why))
                return Refusal.Of("template-not-sealable", $"“{sample.Name}”模板第{sample.Edition}版未通过试盖。{why.Message}");
        return null;
    }
}
