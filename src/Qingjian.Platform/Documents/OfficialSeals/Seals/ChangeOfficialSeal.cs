using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Requests;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

/// <summary>修改: other people, another picture or issued seal, or the key of a renewed certificate. What was stamped stays as it is.</summary>
internal sealed class ChangeOfficialSeal(OfficialSealForm form, Stamper stamper) : EntityAction<OfficialSeal, ChangeOfficialSeal.Request>
{
    internal sealed record Request(long Version, OfficialSealFields Seal) : IRequest;

    public override async Task<Refusal?> Execute(OfficialSeal entity, Request request, UnitOfWork work)
    {
        var (keys, picture, issued) = ((entity.KeyId, entity.PdfKeyId), entity.Picture, entity.IssuedFile);
        if (await form.Fill(entity, request.Seal, work.Cancellation) is { } why)
            return why;
        var changesText = (keys == (entity.KeyId, entity.PdfKeyId) ? "" : "更换密钥，") + (picture.SequenceEqual(entity.Picture) ? "" : "更换图样，");
        if (issued != entity.IssuedFile)
            changesText += entity.GetIssuedSeal() is { } next ? $"导入印章{next.View.Code}，" : "改用自制印章，";
        work.AddHistory($"修改：{changesText}{OfficialSealForm.DescribePeople(entity)}")
            .AddEvidenceDetail(OfficialSealForm.BuildEvidenceDetail(entity))
            .Publish(new StampingChanged(entity.Id));
        return entity is { State: OfficialSealState.InUse, TriedAt: null } ? await stamper.StampSample(entity, work) : null;
    }
}
