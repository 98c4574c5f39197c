using Qingjian.Platform.Lives;

namespace Qingjian.Platform.OfficialSeals;

/// <summary>修改: other people, another picture or issued seal, or the key of a renewed certificate. What was stamped stays as it is.</summary>
internal sealed class ChangeOfficialSeal(OfficialSealForm form, Stamper stamper) : ActOn<OfficialSeal, ChangeOfficialSeal.Request>
{
    internal sealed record Request(long Version, OfficialSealFields Seal) : IAsk;

    public override async Task<Refusal?> Do(OfficialSeal thing, Request ask, Work work)
    {
        var (keys, picture, issued) = ((thing.KeyId, thing.PdfKeyId), thing.Picture, thing.IssuedFile);
        if (await form.Fill(thing, ask.Seal, work.Cancellation) is { } why)
            return why;
        var replaced = (keys == (thing.KeyId, thing.PdfKeyId) ? "" : "更换密钥，") + (picture.SequenceEqual(thing.Picture) ? "" : "更换图样，");
        if (issued != thing.IssuedFile)
            replaced += thing.Issued() is { } next ? $"导入印章{next.View.Code}，" : "改用自制印章，";
        work.Say($"修改：{replaced}{OfficialSealForm.People(thing)}").Keep(OfficialSealForm.Detail(thing)).Tell(new StampingChanged(thing.Id));
        return thing is { State: OfficialSealState.InUse, TriedAt: null } ? await stamper.Sample(thing, work) : null;
    }
}
